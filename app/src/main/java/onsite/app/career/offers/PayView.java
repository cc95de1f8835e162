package onsite.app.career.offers;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.html.Form;
import onsite.exercise.interview.Level;
import onsite.exercise.text.HumanFormat;

/// View model of the pay page.
///
/// @param place the index of the chosen location
/// @param others the companies that Onsite knows, but the table doesn't have
/// @param points the candidate's own data points
/// @param form the candidate's private numbers, or their input if it has errors
/// @param saved the private numbers as they were last saved
public record PayView(
        Optional<MarketPayTable> table,
        int place,
        Level level,
        List<String> others,
        List<Point> points,
        Form form,
        Map<String, String> saved) {

    /// @param about its level, place and source
    public record Point(String id, String company, String total, String about) {}

    /// Such as `Google, Meta and Amazon, in 2024`.
    public String coverage() {
        return table.map(found -> HumanFormat.list(found.companies().stream()
                                .map(MarketPayTable.Company::name)
                                .toList())
                        + ", in " + found.year())
                .orElse("");
    }

    /// What follows a company in the sentence that lists the [#others].
    public String after(String company) {
        return switch (others.size() - 1 - others.indexOf(company)) {
            case 0 -> ".";
            case 1 -> " or";
            default -> ",";
        };
    }

    /// The address of a company's current numbers.
    public static String current(String company) {
        String slug = company.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        return "https://www.levels.fyi/companies/" + slug + "/salaries/software-engineer";
    }

    public String headline() {
        return table.flatMap(found -> found.headline(place, level)).orElse("What companies pay");
    }
}
