package onsite.app.career.offers;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.schedule.CompanyProfiles;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.SubmissionId;
import onsite.career.application.Application;
import onsite.career.application.ApplicationStage;

/// Links offers to the applications at their companies.
public record ApplicationOffers(UserContext user) {

    /// The ids of the offers from an application's company.
    public List<String> of(Application application) {
        return user.journal().entries(OfferEntries.OFFER).current().stream()
                .filter(offer -> !ExampleOffers.isExample(offer.body().fields()))
                .filter(offer -> isAt(application, offer.body().fields().getOrDefault("company", "")))
                .map(JournalEntry::id)
                .toList();
    }

    /// Moves the company's open application to its offer; among several, the one that got furthest.
    void received(String company, LocalDate today, Instant now) {
        ApplicationStore applications = new ApplicationStore(user.journal());
        applications
                .board(user.practice().zone(), today)
                .open()
                .filter(each -> isAt(each.now(), company))
                .max(Comparator.comparing(each -> each.now().stage()))
                .filter(each -> each.now().stage().compareTo(ApplicationStage.OFFER) < 0)
                .ifPresent(each -> applications.add(
                        new SubmissionId(each.id()), each.now().withOffer(today), Optional.empty(), now));
    }

    private boolean isAt(Application application, String company) {
        CompanyProfiles profiles = user.interviews().profiles();
        return !company.isBlank() && profiles.slug(company).equals(profiles.slug(application.company()));
    }
}
