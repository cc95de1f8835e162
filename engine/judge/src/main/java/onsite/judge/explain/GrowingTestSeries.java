package onsite.judge.explain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import onsite.judge.tests.TestCase;
import onsite.runner.run.RunLog;

/// The tests of one scale family (one generator at growing sizes), with their times in a run.
///
/// @param tests in ascending order of size
/// @param samples for the tests that finished within the limits
record GrowingTestSeries(String name, List<TestCase> tests, List<ComplexitySample> samples) {
    GrowingTestSeries {
        tests = List.copyOf(tests);
        samples = List.copyOf(samples);
    }

    /// The package's own scale families, without generated variants.
    static List<GrowingTestSeries> of(List<TestCase> cases, RunLog log) {
        return of(cases, log, test -> test.kind() == TestCase.Kind.SCALE);
    }

    static List<GrowingTestSeries> of(List<TestCase> cases, RunLog log, Predicate<TestCase> wanted) {
        Map<String, List<TestCase>> tests = new LinkedHashMap<>();
        Map<String, List<ComplexitySample>> samples = new LinkedHashMap<>();
        for (int i = 0; i < cases.size(); i++) {
            TestCase test = cases.get(i);
            if (wanted.test(test)) {
                String family = test.family();
                tests.computeIfAbsent(family, missing -> new ArrayList<>()).add(test);
                List<ComplexitySample> known = samples.computeIfAbsent(family, missing -> new ArrayList<>());
                if (i < log.outcomes().size() && log.outcomes().get(i) instanceof RunLog.Answered answered) {
                    known.add(new ComplexitySample(test.size(), answered.cpuMicros()));
                }
            }
        }
        var families = new ArrayList<GrowingTestSeries>();
        tests.forEach(
                (name, each) -> families.add(new GrowingTestSeries(name, each, samples.getOrDefault(name, List.of()))));
        return families;
    }

    long slowestMicros() {
        return samples.stream().mapToLong(ComplexitySample::amount).max().orElse(0);
    }
}
