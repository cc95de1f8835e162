package onsite.app.interview.mock;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.html.FormattedTime;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.rounds.UnfinishedMocks;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.ReportedProblems;
import onsite.exercise.interview.Round;
import onsite.exercise.text.HumanFormat;

/// The view model of the Mock page: the companies, and the candidate's own mock interviews.
///
/// @param needed the single rounds that the interviews ahead have
/// @param others the rest of the menu
/// @param round the single round that a plan links to
/// @param open the newest unfinished round or loop
/// @param offer the loop to start next
/// @param level the candidate's target
/// @param own the companies of the interviews ahead
/// @param companies the others
/// @param seed the suggested one
/// @param past newest first
public record MockHomeView(
        List<Choice> needed,
        List<Choice> others,
        Optional<Choice> round,
        Optional<UnfinishedMocks.Entry> open,
        Optional<Offer> offer,
        String level,
        List<CompanyView> own,
        List<CompanyView> companies,
        List<Level> levels,
        String seed,
        List<Past> past) {
    private static final int RECENT = 5;

    /// A single round.
    ///
    /// @param expected the round of the next interview that has one
    public record Choice(RoundKind kind, Optional<Round> expected) {
        /// Such as `45 min`.
        public String length() {
            return expected.map(round -> round.minutes() + " min")
                    .orElse(kind.length().label());
        }
    }

    /// @param company with only the rounds of the stage
    /// @param stage empty for the whole loop
    public record Offer(Company company, Optional<LoopPhase> stage) {
        /// Such as `DoorDash phone screen`.
        public String name() {
            return company.name() + stage.map(phase -> " " + phase.noun()).orElse("");
        }

        public String length() {
            return HumanFormat.minutes(
                    company.usualRounds().stream().mapToLong(Round::minutes).sum());
        }

        /// Its rounds, as a sentence.
        public String contents() {
            List<Round> rounds = company.usualRounds();
            if (rounds.size() > 1) {
                List<String> names = rounds.stream().map(Round::name).distinct().toList();
                return rounds.size() + " timed rounds: " + String.join(", ", names) + ".";
            }
            Round only = rounds.getFirst();
            return only.isAssessment()
                    ? HumanFormat.count(only.questions(), "problem") + " on one clock, with no interviewer."
                    : "One timed round: " + only.name() + ".";
        }
    }

    /// @param usual the number of rounds, excluding those for specific roles
    public record CompanyView(Company company, List<RoundLine> rounds, List<Link> problems, int usual) {
        public boolean optional() {
            return usual < rounds.size();
        }

        /// Its phases, in order.
        public List<LoopPhase> stages() {
            return company.rounds().stream()
                    .map(Round::phase)
                    .distinct()
                    .sorted()
                    .toList();
        }

        public String summary() {
            return HumanFormat.count(usual, "round") + " in all";
        }

        public List<Company.Trait> matters() {
            return Stream.concat(company.focus().stream(), company.culture().stream())
                    .toList();
        }

        public boolean hasOwnList() {
            return company.reported().filter(ReportedProblems::isOwn).isPresent();
        }

        public String problemsTitle() {
            if (company.reported().isEmpty()) {
                return "Typical problems";
            }
            return hasOwnList() ? "First on your list" : "Most reported";
        }

        public String traits() {
            return String.join(
                    ", ", company.focus().stream().map(Company.Trait::name).toList());
        }
    }

    /// @param about the round's special attributes, such as `Onsite, can veto`
    public record RoundLine(Round round, String about) {}

    public record Link(String address, String name) {}

    /// A loop or a single round.
    public record Past(String address, String name, String about, FormattedTime at, String state) {}

    public MockHomeView {
        needed = List.copyOf(needed);
        others = List.copyOf(others);
        own = List.copyOf(own);
        companies = List.copyOf(companies);
        levels = List.copyOf(levels);
        past = List.copyOf(past);
    }

    public List<Past> recent() {
        return past.stream().limit(RECENT).toList();
    }

    public List<Past> older() {
        return past.stream().skip(RECENT).toList();
    }
}
