package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import onsite.app.platform.store.ApplicationStore.ImportedApplication;
import onsite.career.application.Application;
import onsite.career.application.ApplicationBoard;
import onsite.exercise.ExerciseId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two things that keep a long import from holding up pages and verdicts: reminders don't read the board again
/// after every row, and a group's import doesn't keep one transaction open.
class DuringAnImportTest {
    private static final Instant NOW = Instant.parse("2026-10-05T12:00:00Z");
    private static final LocalDate TODAY = LocalDate.ofInstant(NOW, ZoneOffset.UTC);

    @TempDir
    private Path folder;

    private static ApplicationBoard reminders(Store store) {
        return store.journal().applications().boardForReminders(ZoneOffset.UTC, TODAY);
    }

    private static void add(Store store, String company) {
        var one = new ImportedApplication(Application.to(company, "SRE"), TODAY, Optional.empty());
        store.journal()
                .applications()
                .addMissing(List.of(one), Application::company, ZoneOffset.UTC, NOW, RandomGenerator.getDefault());
    }

    @OnBothDatabases
    void remindersKeepTheirBoardUntilAnImportEndsOrFails(Databases database) {
        try (Store store = database.open(folder, "store")) {
            ApplicationStore applications = store.journal().applications();
            ApplicationBoard before = reminders(store);

            ApplicationBoard during = applications.importing(ZoneOffset.UTC, TODAY, () -> {
                add(store, "Acme");
                return reminders(store);
            });

            assertThat(during).isSameAs(before);
            assertThat(reminders(store).all()).hasSize(1);

            Supplier<Boolean> failing = () -> {
                add(store, "Globex");
                throw new StoreException("The disk is full.");
            };
            assertThatThrownBy(() -> applications.importing(ZoneOffset.UTC, TODAY, failing))
                    .isInstanceOf(StoreException.class);
            assertThat(reminders(store).all()).hasSize(2);
        }
    }

    @Test
    @Tag("long")
    void aGroupWritesALongHistoryInSeveralTransactions() {
        try (Store store = Store.open(Databases.newPostgreSql())) {
            List<PracticeEntry> solved = IntStream.range(0, 3_000)
                    .mapToObj(n -> PracticeEntry.listed(ExerciseId.of("problem-" + n), NOW))
                    .toList();

            store.journal(store.person("Ada", NOW)).done().addImported(solved, NOW);

            assertThat(store.number("select count(*) from entries")).isEqualTo(3_000);
            // PostgreSQL's xmin is the transaction that wrote a row.
            assertThat(store.number("select count(distinct cast(xmin as text)) from entries"))
                    .isGreaterThan(2);
        }
    }
}
