package onsite.app.interview.mock;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.roundformats.RoundFormat;
import onsite.app.platform.web.FormattedTime;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;

/// The view model of the Mock page: the companies, and the candidate's own mock interviews.
///
/// @param round the single round that a plan links to
/// @param open the newest unfinished loop
/// @param company the candidate's target
/// @param level the candidate's target
/// @param seed the suggested one
/// @param past newest first
public record MockHomeView(
        List<RoundFormat> menu,
        Optional<RoundType> round,
        Optional<Past> open,
        Optional<CompanyView> company,
        String level,
        List<CompanyView> companies,
        List<Level> levels,
        String seed,
        List<Past> past) {
    private static final int RECENT = 5;

    /// @param usual the number of rounds, excluding those for specific roles
    public record CompanyView(Company company, List<RoundLine> rounds, List<Link> problems, int usual) {
        public boolean optional() {
            return usual < rounds.size();
        }

        public String summary() {
            return HumanFormat.count(usual, "round");
        }

        public List<Company.Trait> matters() {
            return Stream.concat(company.focus().stream(), company.culture().stream())
                    .toList();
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
        menu = List.copyOf(menu);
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
