package onsite.systemdesign.routes;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.exercise.interview.Level;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.faults.SimulationOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Work that nobody waits for still has to get done.
class BackgroundWorkTest {
    private static CandidateDesign changedReference(DesignInterview interview, String from, String to) {
        String text = interview.reference().text();
        assertThat(text).contains(from);
        return ReferenceDesign.read(text.replace(from, to), interview, interview.scale(Level.JUNIOR));
    }

    @Test
    void aWorkerCantDropAJobByCallingItOptional() {
        DesignInterview jobs = Candidate.interview("job-scheduler");
        ScaleParameters scale = jobs.scale(Level.JUNIOR);
        DeepDiveQuestion silent = jobs.dive("silent-calls").orElseThrow();
        CandidateDesign drawing = changedReference(jobs, "retries: 2, key: true", "required: false");

        SimulationOutcome outcome = new DesignSimulator(jobs, scale, drawing).run(silent);

        assertThat(MetricFormat.clause(outcome, jobs.objectives(silent), scale)).contains("was lost");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            recent, history                                        | false
            history, recent                                        | true
            {to: history, timeout: 1s}, recent                     | true
            {to: history, required: false}, recent                 | true
            {to: history, timeout: 1s, required: false}, recent    | false
            {to: history, wait: false}, recent                     | false
            {to: history, parallel: true}, recent                  | false
            writers, recent                                        | true
            """)
    void samplesDontReachTheAlertsBehindACallThatHangs(String calls, boolean isBlind) {
        CandidateDesign drawing =
                changedReference(Candidate.interview("metrics-alerts"), "calls: [recent]", "calls: [" + calls + "]");

        assertThat(drawing.unmet("storage-hangs").isPresent()).isEqualTo(isBlind);
    }

    @Test
    void aDatabaseThatComesBackRejectsNoBackgroundWork() {
        DesignInterview exchange = Candidate.interview("crypto-exchange");
        ScaleParameters scale = exchange.scale(Level.JUNIOR);
        DeepDiveQuestion stall = exchange.faults().getFirst();
        CandidateDesign drawing = changedReference(exchange, "retries: 2", "retries: 0");

        SimulationOutcome outcome = new DesignSimulator(exchange, scale, drawing).run(stall);

        assertThat(outcome.survives(exchange.objectives(stall), scale)).isTrue();
    }

    @Test
    void theReferenceHasEnoughMachinesForAPartThatGetsSlow() {
        DesignInterview gateway = Candidate.interview("llm-gateway");
        ScaleParameters scale = gateway.scale(Level.JUNIOR);
        CandidateDesign reference = ReferenceDesign.of(gateway, scale).drawing();

        SimulationOutcome outcome = new DesignSimulator(gateway, scale, reference)
                .run(gateway.dive("stuck-calls").orElseThrow());

        assertThat(outcome.busy().get("model")).isBetween(0.5, 0.8);
    }
}
