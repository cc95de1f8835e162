package onsite.app.web;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import onsite.catalog.file.TextResource;

/// Inline SVG icons, from a vendored set (Lucide, ISC license). Each appears beside text, so it's hidden from screen
/// readers.
public final class Icons {
    private static final Map<String, Html> READ = new ConcurrentHashMap<>();

    private Icons() {}

    /// @param name of a file under `onsite/icons`
    public static Html of(String name) {
        return READ.computeIfAbsent(name, Icons::read);
    }

    private static Html read(String name) {
        String svg =
                TextResource.read(Icons.class, "/onsite/icons/" + name + ".svg").strip();
        return new Html(svg.replaceFirst("<svg ", "<svg class=\"icon\" aria-hidden=\"true\" focusable=\"false\" "));
    }
}
