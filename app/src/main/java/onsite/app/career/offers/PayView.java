package onsite.app.career.offers;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.web.Form;

/// View model of the pay page.
///
/// @param place the index of the chosen location
/// @param points the candidate's own data points
/// @param form the candidate's private numbers, or their input if it has errors
/// @param saved the private numbers as they were last saved
public record PayView(
        Optional<MarketPayTable> table, int place, List<Point> points, Form form, Map<String, String> saved) {

    /// @param about its level, place and source
    public record Point(String id, String company, String total, String about) {}

    public String headline() {
        return table.flatMap(found -> found.headline(place)).orElse("What companies pay");
    }
}
