import io.camunda.client.CamundaClient;
import io.camunda.client.api.command.ClientStatusException;
import io.grpc.Status;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs a streaming job worker over gRPC. Arguments: address, BPMN file. */
public final class Grpc {
  public static void main(String[] args) throws Exception {
    try (CamundaClient client = CamundaClient.newClientBuilder()
        .grpcAddress(URI.create(args[0])).preferRestOverGrpc(false)
        .defaultRequestTimeout(Duration.ofSeconds(20)).build()) {
      story(client, args[1]);
    }
    System.out.println("all steps passed");
    System.exit(0);
  }

  private static void story(CamundaClient client, String model) throws Exception {
    require(client.newTopologyRequest().send().join().getClusterSize() == 1, "cluster size");
    var deployment = client.newDeployResourceCommand().addResourceFile(model).send().join();
    require(deployment.getProcesses().get(0).getBpmnProcessId().equals("parcel"), "deployed process");
    step("topology and deployment");

    AtomicInteger worked = new AtomicInteger();
    try (var worker = client.newWorker().jobType("pack").handler((jobs, job) -> {
      if (job.getRetries() == 1) {
        jobs.newFailCommand(job).retries(5).errorMessage("once more").send().join();
        return;
      }
      worked.incrementAndGet();
      jobs.newCompleteCommand(job).variables(Map.of("packed", true)).send().join();
    }).timeout(Duration.ofSeconds(30)).streamEnabled(true).pollInterval(Duration.ofMillis(100)).open()) {
      for (int i = 0; i < 20; i++) {
        client.newCreateInstanceCommand().bpmnProcessId("parcel").latestVersion().variables(Map.of("parcelId", "java-" + i)).send().join();
      }
      while (worked.get() < 20) {
        Thread.sleep(10);
      }
    }
    step("20 jobs, each of which fails once");

    try {
      client.newCreateInstanceCommand().bpmnProcessId("missing").latestVersion().send().join();
      throw new AssertionError("a process that is not there was started");
    } catch (ClientStatusException e) {
      require(e.getStatusCode() == Status.Code.NOT_FOUND, "status of a missing process: " + e.getStatusCode());
    }
    client.newPublishMessageCommand().messageName("none").correlationKey("x").timeToLive(Duration.ofSeconds(1)).send().join();
    step("a refusal and a message");
  }

  private static void step(String name) {
    System.out.println("ok " + name);
  }

  private static void require(boolean holds, String what) {
    if (!holds) {
      throw new AssertionError(what);
    }
  }
}
