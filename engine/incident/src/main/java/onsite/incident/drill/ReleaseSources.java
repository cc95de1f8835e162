package onsite.incident.drill;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.catalog.file.TextResource;

/// Builds the source of each release: the shop's base files, plus the edits of that release and of the service's
/// earlier ones.
public final class ReleaseSources {
    /// The shop's source files, in suggested reading order.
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

    private final List<ChangeLogEntry> changes;

    ReleaseSources(List<ChangeLogEntry> changes) {
        this.changes =
                changes.stream().filter(each -> each.release().isPresent()).toList();
    }

    /// A file that comes with Onsite, such as `shop/Orders.java`.
    public static String resource(String path) {
        return TextResource.read(ReleaseSources.class, "/onsite/incident/" + path);
    }

    /// Returns a service's releases, oldest first.
    private Stream<ChangeLogEntry.Release> of(ShopService service, Predicate<ChangeLogEntry> included) {
        return changes.reversed().stream()
                .filter(included)
                .flatMap(each -> each.release().stream())
                .filter(each -> each.service() == service);
    }

    /// Returns the number of the base release, which has no edits.
    public int oldest(ShopService service) {
        return of(service, _ -> true)
                .findFirst()
                .map(first -> first.number() - 1)
                .orElse(service.release());
    }

    /// The release that runs when the shift begins.
    public int deployed(ShopService service) {
        return oldest(service)
                + (int) of(service, each -> each.ago().isPresent()).count();
    }

    /// Returns the number of the newest release, which may not be deployed yet.
    public int newest(ShopService service) {
        return oldest(service) + (int) of(service, _ -> true).count();
    }

    /// Returns a release's sources, by file name.
    public SortedMap<String, String> source(ShopService service, int number) {
        var files = new TreeMap<String, String>();
        FILES.forEach(file -> files.put(file, source(service, number, file)));
        return files;
    }

    /// @throws IllegalArgumentException if an edit doesn't apply
    public String source(ShopService service, int number, String file) {
        String text = resource("shop/" + file);
        for (ChangeLogEntry.Release release : of(service, _ -> true).toList()) {
            if (release.number() <= number && release.file().equals(file)) {
                for (ReleasePatch edit : release.edits()) {
                    text = edit.applyTo(text, file);
                }
            }
        }
        return text;
    }

    /// Returns a release's diff against the previous one.
    public List<DiffLine> diff(ChangeLogEntry.Release release) {
        return DiffLine.between(
                source(release.service(), release.number() - 1, release.file()),
                source(release.service(), release.number(), release.file()));
    }
}
