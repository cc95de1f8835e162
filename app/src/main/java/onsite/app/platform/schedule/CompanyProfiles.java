package onsite.app.platform.schedule;

import java.text.Normalizer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PersonalList;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.career.application.Application;
import onsite.career.application.Preparation;
import onsite.catalog.interview.InterviewContent;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.ReportedProblems;

/// Finds the profile of any company: the content's, or a typical one, with the changes in the candidate's application.
public record CompanyProfiles(InterviewContent content, Journal journal, ExerciseRegistry exercises) {

    private static final int SLUG_MAX = 40;

    /// The content's profile for a name, an alias or a slug, in any case.
    public Optional<Company> known(String name) {
        String asked = name.strip();
        return content.companies().values().stream()
                .filter(company -> company.name().equalsIgnoreCase(asked)
                        || company.slug().text().equalsIgnoreCase(asked)
                        || company.aliases().stream().anyMatch(asked::equalsIgnoreCase))
                .findFirst();
    }

    /// Identifies a company in addresses and mock loops. It's the same for `DoorDash` and `doordash`.
    public Slug slug(String name) {
        return known(name).map(Company::slug).orElseGet(() -> derive(name));
    }

    private static Slug derive(String name) {
        String lower = name.strip().toLowerCase(Locale.ROOT);
        String plain = Normalizer.normalize(lower, Normalizer.Form.NFD).replaceAll("\\p{M}", "");
        String words = plain.replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
        boolean losesLetters = plain.codePoints().anyMatch(c -> c > 127 && Character.isLetter(c));
        return words.isEmpty() || losesLetters || words.length() > SLUG_MAX
                ? new Slug("company-" + Integer.toHexString(lower.hashCode()))
                : new Slug(words);
    }

    /// Without the candidate's changes.
    public Company original(String name) {
        return known(name)
                .or(() -> content.company(derive(name)))
                .orElseGet(() -> Company.unknown(derive(name), name.strip()));
    }

    /// Whether the content has a company's own rounds, instead of typical ones.
    ///
    /// @param phase empty for the whole loop
    public boolean knowsRounds(String name, Optional<LoopPhase> phase) {
        Company company = original(name);
        return company.basis().source() == Company.Basis.Source.OWN
                && company.rounds().stream().anyMatch(round -> phase.orElse(round.phase()) == round.phase());
    }

    /// With all phases.
    public Company of(Application application) {
        Company original = original(application.company());
        Preparation own = application.prepared();
        return original.with(
                own.applyTo(original.rounds()),
                list(application).map(this::reports).or(original::reported));
    }

    /// The list that's attached to an application, unless it was deleted.
    public Optional<PersonalList> list(Application application) {
        // The current entries are cached, and a list can be long.
        return application
                .prepared()
                .list()
                .flatMap(id -> journal.entries(PersonalList.KIND).current().stream()
                        .filter(entry -> entry.id().equals(id))
                        .findFirst())
                .map(JournalEntry::body);
    }

    private ReportedProblems reports(PersonalList list) {
        Map<Slug, Difficulty> found = new LinkedHashMap<>();
        list.problems().stream()
                .flatMap(slug -> exercises.find(ExerciseId.problem(new Slug(slug))).stream())
                .forEach(problem -> found.put(problem.id().slug(), problem.difficulty()));
        return ReportedProblems.own(
                list.name(), List.copyOf(found.keySet()), list.missing(), slug -> found.get(slug) == Difficulty.MEDIUM);
    }
}
