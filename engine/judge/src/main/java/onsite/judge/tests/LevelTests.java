package onsite.judge.tests;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.runner.wire.Json;

/// Divides the tests of a task among its levels. A test belongs to the level of the newest method that it calls.
public final class LevelTests {

    private LevelTests() {}

    /// The signature that `Tests.java` is written for. At any level, it may call every method of the task.
    static Signature authored(Problem problem) {
        return !problem.levels().isEmpty() && problem.signature() instanceof Signature.ClassOf type
                ? new Signature.ClassOf(
                        type.name(),
                        type.constructor(),
                        problem.levels().stream().flatMap(List::stream).toList())
                : problem.signature();
    }

    /// Leaves out the tests of later levels, and assigns the author's own to their level. Generated variants get
    /// no level, because even stubs pass many of them.
    static List<TestCase> select(Problem problem, List<TestCase> tests) throws IOException {
        if (problem.levels().isEmpty() || !(problem.signature() instanceof Signature.ClassOf type)) {
            return tests;
        }
        var selected = new ArrayList<TestCase>();
        for (TestCase test : tests) {
            int level = level(problem.levels(), Json.MAPPER.readTree(test.input()));
            if (type.methods().containsAll(problem.levels().get(level - 1))) {
                selected.add(test.kind() == TestCase.Kind.SHAPE ? test : test.withLevel(level));
            }
        }
        return selected;
    }

    private static int level(List<List<Signature.Method>> levels, JsonNode input) {
        List<String> called =
                input.valueStream().skip(1).map(call -> call.path(0).asText()).toList();
        int level = levels.size();
        while (level > 1
                && levels.get(level - 1).stream().map(Signature.Method::name).noneMatch(called::contains)) {
            level--;
        }
        return level;
    }
}
