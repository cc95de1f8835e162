package onsite.incident.drill;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The source of every release: the shop's own files, with the edits of that release and of the
/// earlier ones of its service.
public final class Releases {
    /// The shop's files, in the order in which to read them.
    public static final List<String> FILES = Stream.of(
                    "Shop",
                    "Catalog",
                    "PageCache",
                    "RecentlyViewed",
                    "Suggestions",
                    "Orders",
                    "Stock",
                    "Payments",
                    "BankCertificate",
                    "Mailer",
                    "Server",
                    "Dependency",
                    "Database",
                    "DatabaseQuota",
                    "Settings",
                    "Telemetry",
                    "Form",
                    "Json")
            .map(name -> name + ".java")
            .toList();

    private final List<Change> changes;

    Releases(List<Change> changes) {
        this.changes =
                changes.stream().filter(each -> each.release().isPresent()).toList();
    }

    /// A file that comes with Onsite, such as `shop/Orders.java`.
    public static String resource(String path) {
        try (InputStream in = Releases.class.getResourceAsStream("/onsite/incident/" + path)) {
            return new String(Objects.requireNonNull(in, path).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The oldest first.
    private Stream<Change.Release> of(Service service, Predicate<Change> included) {
        return changes.reversed().stream()
                .filter(included)
                .flatMap(each -> each.release().stream())
                .filter(each -> each.service() == service);
    }

    /// The release without any edits.
    public int oldest(Service service) {
        return of(service, _ -> true)
                .findFirst()
                .map(first -> first.number() - 1)
                .orElse(service.release());
    }

    /// The release that runs when the shift begins.
    public int deployed(Service service) {
        return oldest(service)
                + (int) of(service, each -> each.ago().isPresent()).count();
    }

    /// It may not be out yet.
    public int newest(Service service) {
        return oldest(service) + (int) of(service, _ -> true).count();
    }

    /// By the name of the file.
    public SortedMap<String, String> source(Service service, int number) {
        var files = new TreeMap<String, String>();
        FILES.forEach(file -> files.put(file, source(service, number, file)));
        return files;
    }

    /// @throws IllegalArgumentException if an edit doesn't fit
    public String source(Service service, int number, String file) {
        String text = resource("shop/" + file);
        for (Change.Release release : of(service, _ -> true).toList()) {
            if (release.number() <= number && release.file().equals(file)) {
                for (Edit edit : release.edits()) {
                    text = edit.applyTo(text, file);
                }
            }
        }
        return text;
    }

    /// What a release changed in its file.
    public List<DiffLine> diff(Change.Release release) {
        return DiffLine.between(
                source(release.service(), release.number() - 1, release.file()),
                source(release.service(), release.number(), release.file()));
    }
}
