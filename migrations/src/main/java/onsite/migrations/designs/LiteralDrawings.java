package onsite.migrations.designs;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.catalog.yaml.ErrorSink;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.CycleResolver;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.faults.CallsByRequestType;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.routes.DrawingConventions;
import onsite.systemdesign.routes.DrawnArrows;

/// Reads the drawings of interviews that ended before the interviewer took notes.
record LiteralDrawings(DesignInterview interview, ScaleParameters scale) {
    /// @param usesConventions false for interviews from before [DrawingConventions]
    Optional<CandidateDesign> read(String text, boolean usesConventions, ErrorSink mistakes) {
        return CandidateDesign.sketch(text, interview, scale, mistakes)
                .map(it -> usesConventions
                        ? DrawingConventions.read(it, DrawnArrows.NONE, interview, scale)
                        : new DrawingConventions.Reading(CycleResolver.resolve(it), List.of(), Set.of()))
                .map(it -> CandidateDesign.of(it, interview, scale))
                .filter(it -> it.canRun(interview, scale, mistakes));
    }

    /// The calls by request type, with the candidate's own settings. Empty if the text is invalid.
    Optional<Architecture> asDrawn(String text) {
        return CandidateDesign.sketch(text, interview, scale, (_, _) -> {})
                .map(it -> DrawingConventions.read(it, DrawnArrows.NONE, interview, scale)
                        .design())
                .map(it -> CallsByRequestType.split(it, interview.rates(scale)));
    }
}
