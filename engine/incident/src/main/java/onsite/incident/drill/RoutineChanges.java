package onsite.incident.drill;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import onsite.catalog.yaml.YamlBinder;

/// Hides a drill's own changes among harmless ones, so that its culprit is at another place in every shift.
///
/// Every service gets a release that really runs, and can be rolled back. A drill's own releases keep their numbers,
/// and stay the newest of their service, so that all that its file says remains true.
final class RoutineChanges {
    private static final List<String> AUTHORS = List.of("Ines", "Jonas", "Mara");
    private static final int YOUNGEST_MINUTES = 20;
    private static final int SPAN_MINUTES = 21 * ChangeAge.DAY;

    /// If a drill's own changes are all this old, a freeze is part of its story.
    private static final int FREEZE_MINUTES = 14 * ChangeAge.DAY;

    private static final Pool POOL = new YamlBinder((line, sentence) -> {
                throw new IllegalStateException("routine-changes.yaml:" + line + ": " + sentence);
            })
            .key("action", "do")
            .parser(OperatorAction.class, OperatorAction::parse)
            .read(ReleaseSources.resource("routine-changes.yaml"), Pool.class)
            .orElseThrow();

    private record Pool(List<Release> releases, List<Setting> settings) {}

    private record Release(ShopService service, String what, String file, List<ReleasePatch> edits) {}

    private record Setting(OperatorAction action, String what) {}

    private record Dated(ChangeLogEntry change, int minutes) {}

    private final Drill drill;
    private final Random random;
    private final List<Dated> all = new ArrayList<>();
    private final int youngest;

    private RoutineChanges(Drill drill, int seed) {
        this.drill = drill;
        random = new Random(new SplittableRandom(31L * drill.slug().text().hashCode() + seed).nextLong());
        int minutes = 0;
        for (ChangeLogEntry change : drill.scenario().changes()) {
            minutes = Math.max(minutes, change.ago().flatMap(ChangeAge::minutes).orElse(0));
            all.add(new Dated(change, minutes));
        }
        youngest = all.isEmpty() || all.getFirst().minutes() < FREEZE_MINUTES
                ? YOUNGEST_MINUTES
                : all.getFirst().minutes();
    }

    /// The drill's own changes and the drawn ones, newest first.
    static List<ChangeLogEntry> draw(Drill drill, int seed) {
        var log = new RoutineChanges(drill, seed);
        Stream.of(ShopService.values()).forEach(log::addReleases);
        log.addSettings();
        return log.changes();
    }

    private List<ChangeLogEntry> changes() {
        return all.stream()
                .sorted(Comparator.comparingInt(Dated::minutes))
                .map(Dated::change)
                .toList();
    }

    /// Goes back in time from the service's oldest release.
    private void addReleases(ShopService service) {
        Optional<Dated> own = all.reversed().stream()
                .filter(each -> each.change()
                        .release()
                        .filter(it -> it.service() == service)
                        .isPresent())
                .findFirst();
        int wanted = random.nextInt(2) + (own.flatMap(it -> it.change().ago()).isPresent() ? 0 : 1);
        int oldest = drill.scenario().releases().oldest(service) + (own.isPresent() ? 0 : wanted);
        int minutes = Math.max(youngest, own.map(Dated::minutes).orElse(0));
        for (Release each : shuffled(POOL.releases())) {
            if (wanted > 0 && oldest > 1 && each.service() == service) {
                var release = new ChangeLogEntry.Release(service, oldest, each.file(), each.edits(), Optional.empty());
                all.add(dated(Optional.of(release), Optional.empty(), each.what(), minutes));
                if (applies(service, each.file())) {
                    minutes = all.getLast().minutes();
                    oldest--;
                    wanted--;
                } else {
                    all.removeLast();
                }
            }
        }
    }

    private boolean applies(ShopService service, String file) {
        try {
            var _ = new ReleaseSources(changes()).source(service, Integer.MAX_VALUE, file);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /// Leaves alone the settings that matter to the drill.
    private void addSettings() {
        List<String> used = Stream.of(
                        drill.scenario().before().stream(),
                        drill.scenario().world().stream().flatMap(event -> event.action().stream()),
                        drill.remedies().stream().map(AuthoredActionOutcome::action))
                .flatMap(actions -> actions.map(OperatorAction::target))
                .toList();
        shuffled(POOL.settings()).stream()
                .filter(each -> used.stream()
                        .noneMatch(target -> target.startsWith(each.action().target())))
                .limit(1L + random.nextInt(2))
                .forEach(each -> all.add(dated(Optional.empty(), Optional.of(each.action()), each.what(), youngest)));
    }

    /// Its age is log-uniform, so that hours are as likely as days.
    private Dated dated(
            Optional<ChangeLogEntry.Release> release, Optional<OperatorAction> setting, String what, int olderThan) {
        int minutes = 1 + (int) (olderThan * Math.pow(1 + (double) SPAN_MINUTES / olderThan, random.nextDouble()));
        String by = AUTHORS.get(random.nextInt(AUTHORS.size()));
        return new Dated(
                new ChangeLogEntry(release, setting, Optional.of(ChangeAge.words(minutes)), by, what, 0), minutes);
    }

    private <T> List<T> shuffled(List<T> items) {
        var copy = new ArrayList<>(items);
        Collections.shuffle(copy, random);
        return copy;
    }
}
