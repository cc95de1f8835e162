package onsite.systemdesign.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.exercise.interview.Level;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.RequestPathRequirement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Requirements about the order of calls, and about where writes end up.
class RequestPathCheckTest {
    private static CandidateDesign drawing(DesignInterview interview, String calls) {
        String text = """
            components:
              api: {kind: service, machines: 3, calls: [%s]}
              workers: {kind: worker, machines: 2, calls: [outside]}
              db: {kind: database, machines: 2}
              replicas: {kind: database, machines: 2}
              outside: {kind: external}
            """.formatted(calls);
        return ReferenceDesign.read(text, interview, interview.scale(Level.JUNIOR));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            crypto-wallet     | db, {to: workers, for: withdraw, wait: false}                | nothing
            crypto-wallet     | {to: workers, for: withdraw, wait: false}, db                | reserved
            crypto-wallet     | {to: outside, for: withdraw}, db                             | reserved
            connections-graph | db                                                           | nothing
            connections-graph | {to: db, for: connect}, replicas                             | nothing
            connections-graph | {to: db, for: connect}, {to: replicas, for: distance}        | that lookups read
            """)
    void aPathCountsOnlyIfItsInTimeAndEndsWhereReadsGo(String system, String calls, String missed) {
        List<String> unmet = drawing(Candidate.interview(system), calls).unmet().stream()
                .filter(Candidate.interview(system).needs()::contains)
                .map(RequestPathRequirement::says)
                .toList();

        assertThat(unmet).hasSize(missed.equals("nothing") ? 0 : 1).allMatch(says -> says.contains(missed));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {to: outside, for: pay, timeout: 60s, retries: 2}            | true
            {to: workers, for: pay, retries: 1}                          | true
            {to: outside, for: pay, timeout: 60s, retries: 2, key: true} | false
            {to: outside, for: pay, timeout: 60s}                        | false
            {to: db, retries: 2}, {to: outside, for: pay}                | false
            """)
    void aChargeThatsRetriedNeedsAKeyHoweverLongItsTimeoutIs(String calls, boolean repeats) {
        DesignInterview payments = Candidate.interview("payment-processing");

        assertThat(RepeatedEffects.unkeyedRetry(drawing(payments, calls).architecture(), payments)
                        .isPresent())
                .isEqualTo(repeats);
    }
}
