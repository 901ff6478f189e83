package invoices;

import io.camunda.client.annotation.Deployment;
import io.camunda.client.annotation.JobWorker;
import io.camunda.client.annotation.Variable;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Sends an invoice, waits for its payment, and creates a user task if it is unpaid after 14 days. */
@SpringBootApplication
@Deployment(resources = "classpath:invoice.bpmn")
public class InvoiceApplication {
  public static void main(String[] args) {
    SpringApplication.run(InvoiceApplication.class, args);
  }

  @JobWorker(type = "send-invoice")
  public Map<String, Object> sendInvoice(@Variable int net) {
    return Map.of("total", net * 120 / 100);
  }
}
