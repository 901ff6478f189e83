import io.camunda.zeebe.model.bpmn.Bpmn;
import io.camunda.zeebe.model.bpmn.traversal.ModelWalker;
import io.camunda.zeebe.model.bpmn.validation.ValidationVisitor;
import io.camunda.zeebe.model.bpmn.validation.zeebe.ZeebeDesignTimeValidators;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Validates each model in a directory and prints its name, a tab and its errors. */
public class Verdicts {
  public static void main(String[] args) throws Exception {
    try (var files = Files.newDirectoryStream(Path.of(args[0]))) {
      for (Path file : files) {
        System.out.println(file.getFileName() + "\t" + String.join("; ", problems(Files.readAllBytes(file))).replaceAll("\\s+", " "));
      }
    }
  }

  private static List<String> problems(byte[] file) {
    var problems = new ArrayList<String>();
    try {
      var visitor = new ValidationVisitor(ZeebeDesignTimeValidators.VALIDATORS);
      new ModelWalker(Bpmn.readModelFromStream(new ByteArrayInputStream(file))).walk(visitor);
      visitor.getValidationResult().getResults().forEach((element, results) -> results.forEach(
          r -> problems.add(element.getElementType().getTypeName() + " " + element.getAttributeValue("id") + ": " + r.getMessage())));
    } catch (RuntimeException e) { // what the schema refuses, and files that are no definitions
      Throwable cause = e;
      while (cause.getCause() != null) {
        cause = cause.getCause();
      }
      problems.add(String.valueOf(cause.getMessage()));
    }
    return problems;
  }
}
