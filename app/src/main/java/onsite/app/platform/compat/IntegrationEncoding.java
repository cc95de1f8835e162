package onsite.app.platform.compat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.Counterexample;
import onsite.exercise.Judgement.Failure;
import onsite.integration.IntegrationEvidence;
import onsite.integration.scenario.Transcript;

/// A transcript is JSON in the last case's `input`, and the shortest one is in the counterexample's `input`.
final class IntegrationEncoding {
    private IntegrationEncoding() {}

    static Judgement encode(Judgement judgement, IntegrationEvidence evidence) {
        Judgement encoded = withLastInput(judgement, Optional.of(EmbeddedJson.write(evidence.played())));
        return withSmallestInput(
                encoded, evidence.shortest().map(EmbeddedJson::write).orElse(""));
    }

    static Judgement decode(Judgement judgement) {
        List<CaseResult> cases = judgement.cases();
        if (cases.isEmpty() || cases.getLast().input().isEmpty()) {
            return judgement;
        }
        Transcript played = parse(cases.getLast().input().orElseThrow());
        Optional<Transcript> shortest = smallest(judgement).map(example -> parse(example.input()));
        Judgement cleared = withSmallestInput(withLastInput(judgement, Optional.empty()), "");
        return cleared.withEvidence(new IntegrationEvidence(played, shortest));
    }

    private static Transcript parse(String json) {
        return EmbeddedJson.read(json, Transcript.class);
    }

    private static Optional<Counterexample> smallest(Judgement judgement) {
        return judgement.failure().flatMap(Failure::smallest);
    }

    private static Judgement withLastInput(Judgement judgement, Optional<String> input) {
        var cases = new ArrayList<>(judgement.cases());
        CaseResult last = cases.removeLast();
        cases.add(last.withValues(input, last.expected(), last.actual()));
        return judgement.withCases(cases);
    }

    private static Judgement withSmallestInput(Judgement judgement, String input) {
        Optional<Counterexample> smallest = smallest(judgement);
        if (smallest.isEmpty()) {
            return judgement;
        }
        Counterexample old = smallest.get();
        var changed = new Counterexample(input, old.expected(), old.actual(), old.size(), old.message(), old.line());
        return judgement.withFailure(judgement.failure().orElseThrow().withSmallest(changed));
    }
}
