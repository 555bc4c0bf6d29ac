package dev.faultline.suites;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Marks a suite of one built-in system, which {@code ./faultline verify --systems NAME} runs. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Tag("systems")
@ExtendWith(OfSystem.Selection.class)
@interface OfSystem {
    String value();

    /** What {@code --systems} selects. */
    final class Selection implements ExecutionCondition {
        private static Optional<List<String>> names() {
            return Optional.ofNullable(System.getProperty("faultline.systems")).map(names -> List.of(names.split(",")));
        }

        /** Without {@code --systems}, every system is included. The Compose file of a published bug counts as its product. */
        static boolean includes(String system) {
            String product = system.replaceFirst("^workloads/published-bugs/([^/]+)/.*", "$1");
            return names().map(names -> names.contains("all") || names.contains(product))
                    .orElse(true);
        }

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            OfSystem suite = context.getRequiredTestClass().getAnnotation(OfSystem.class);
            return suite == null || includes(suite.value())
                    ? ConditionEvaluationResult.enabled("selected")
                    : ConditionEvaluationResult.disabled("--systems does not name " + suite.value());
        }
    }
}
