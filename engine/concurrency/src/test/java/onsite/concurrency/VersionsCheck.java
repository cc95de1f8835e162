package onsite.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Judges a correct and a broken version of a kata. `-Dkata=bounded-queue` judges all versions of
/// one kata and prints what was found, and `-Dkata=all` does it for all katas. With `-Druns=20`,
/// each version is explored in 20 different orders, and the results are printed as a table.
final class VersionsCheck {
    private static final String KATA = System.getProperty("kata", "");
    private static final int RUNS = Integer.getInteger("runs", 1);

    private final DetectionTable table = new DetectionTable(RUNS);

    static boolean includes(String slug) {
        return KATA.isEmpty() || KATA.equals("all") || slug.equals(KATA);
    }

    /// @param folder with the versions in the kata's language
    /// @param number the position of the kata among the others: each has a different sample
    void check(Kata kata, Path folder, int number) throws Exception {
        assertThat(KataCheck.mistake(folder)).isEmpty();

        var mistakes = new ArrayList<String>();
        for (String file : KATA.isEmpty() ? sample(folder, number) : KataCheck.files(folder)) {
            KataCheck.Version version = KataCheck.judge(Fixture.place(), kata, folder, file, RUNS);
            table.add(kata.slug().text(), version);
            if (!KATA.isEmpty()) {
                System.out.printf("%n%s%n%s%n", file, KataResultFormatter.of(version.result()));
            }
            version.mistake().ifPresent(mistake -> mistakes.add(file + ": " + mistake));
            if (version.same() < RUNS) {
                mistakes.add(file + ": the verdict depends on the order of the search");
            }
        }
        assertThat(mistakes).isEmpty();
    }

    private static List<String> sample(Path folder, int number) throws IOException {
        List<String> files = KataCheck.files(folder);
        return Stream.of("correct/", "broken/")
                .map(group ->
                        files.stream().filter(file -> file.startsWith(group)).toList())
                .map(group -> group.get(number % group.size()))
                .toList();
    }

    void printTable() {
        if (RUNS > 1) {
            System.out.println(table);
        }
    }
}
