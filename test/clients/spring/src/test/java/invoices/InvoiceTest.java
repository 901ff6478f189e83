package invoices;

import static io.camunda.process.test.api.CamundaAssert.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.client.CamundaClient;
import io.camunda.client.api.response.ProcessInstanceEvent;
import io.camunda.process.test.api.CamundaProcessTestContext;
import io.camunda.process.test.api.CamundaSpringProcessTest;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
@CamundaSpringProcessTest
class InvoiceTest {
  @Autowired private CamundaClient client;
  @Autowired private CamundaProcessTestContext context;

  private ProcessInstanceEvent sendInvoice() {
    var instance = client.newCreateInstanceCommand().bpmnProcessId("invoice").latestVersion()
        .variables(Map.of("number", "A-1", "net", 50)).send().join();
    assertThat(instance).hasActiveElements("wait").hasVariable("total", 60);
    return instance;
  }

  private void pay() {
    client.newPublishMessageCommand().messageName("payment").correlationKey("A-1")
        .timeToLive(Duration.ofDays(1)).send().join();
  }

  @Test
  void paymentEndsTheProcess() {
    var instance = sendInvoice();
    pay();
    assertThat(instance).isCompleted().hasCompletedElementsInOrder("send", "wait", "paid");
  }

  @Test
  void timerFiresAfterFourteenDays() {
    var instance = sendInvoice();
    context.increaseTime(Duration.ofDays(13));
    assertThat(instance).hasActiveElements("wait");
    context.increaseTime(Duration.ofDays(1));
    context.completeUserTask("call");
    assertThat(instance).isCompleted().hasTerminatedElements("wait").hasCompletedElements("overdue", "escalated");
  }

  @Test
  void clockCanBeSetToThePast() {
    context.setTime(Instant.parse("2020-06-15T12:00:00Z"));
    var instance = sendInvoice();
    context.setTime(Instant.parse("2020-06-30T12:00:00Z"));
    assertThat(instance).hasActiveElements("call");
  }

  /** Each run leaves an instance, a buffered message and a clock offset, any of which would fail the next run. */
  @RepeatedTest(2)
  void testsAreIsolated() {
    assertEquals(0, client.newProcessInstanceSearchRequest().send().join().items().size());
    assertTrue(context.getCurrentTime().isBefore(Instant.now().plus(Duration.ofDays(1))));
    var instance = sendInvoice();
    context.increaseTime(Duration.ofDays(30));
    assertThat(instance).hasActiveElements("call");
    pay();
  }
}
