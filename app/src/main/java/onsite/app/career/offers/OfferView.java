package onsite.app.career.offers;

import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;

/// The form for one offer.
///
/// @param id empty for a new one
/// @param hasOptions whether anything was typed about options
/// @param saved what the offer pays as it was last saved
/// @param seen the version that it was opened with
/// @param outdated whether another version was saved in the meantime
public record OfferView(
        String id,
        String title,
        Form form,
        boolean hasOptions,
        Optional<OffersView.Column> saved,
        String seen,
        boolean outdated) {

    public boolean isExample() {
        return ExampleOffers.isExample(form.value("company"));
    }

    /// Whether any of these fields has a value or an error, so that their section must be expanded.
    public boolean uses(String... fields) {
        return Stream.of(fields)
                .anyMatch(each -> form.has(each) || !form.complaint(each).isEmpty());
    }
}
