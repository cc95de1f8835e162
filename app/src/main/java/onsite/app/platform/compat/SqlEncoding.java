package onsite.app.platform.compat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.sql.Exhibit;
import onsite.sql.SqlEvidence;

/// SQL exhibits are a JSON array in the only case's `actual`.
final class SqlEncoding {
    private SqlEncoding() {}

    static Judgement encode(Judgement judgement, SqlEvidence evidence) {
        return withActual(judgement, Optional.of(EmbeddedJson.write(evidence.exhibits())));
    }

    static Judgement decode(Judgement judgement) {
        Optional<String> json = judgement.cases().stream().findFirst().flatMap(CaseResult::actual);
        if (json.isEmpty()) {
            return judgement;
        }
        List<Exhibit> exhibits = Arrays.asList(EmbeddedJson.read(json.get(), Exhibit[].class));
        if (exhibits.contains(null)) {
            throw new IllegalArgumentException("an exhibit is null");
        }
        return withActual(judgement, Optional.empty()).withEvidence(new SqlEvidence(exhibits));
    }

    private static Judgement withActual(Judgement judgement, Optional<String> actual) {
        var cases = new ArrayList<>(judgement.cases());
        CaseResult first = cases.getFirst();
        cases.set(0, first.withValues(first.input(), first.expected(), actual));
        return judgement.withCases(cases);
    }
}
