package onsite.systemdesign.imports;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.systemdesign.imports.Element.Tip;

/// A layer, shape or edge of a draw.io page.
///
/// @param owner the `object` that wraps a cell with properties or a link; otherwise the cell itself
/// @param style a name without a value, such as `ellipse`, maps to an empty string
record DrawioCell(XmlNode owner, XmlNode cell, Map<String, String> style) {
    private static final int TEXT_MAX = 2_000;
    private static final int PLACEHOLDERS_MAX = 50;
    private static final Pattern PLACEHOLDER = Pattern.compile("%([\\w-]{1,40})%");
    private static final Pattern HEAD = Pattern.compile("(?:classic|block|open|async|halfCircle|doubleBlock).*");
    private static final Pattern CYLINDER = Pattern.compile("cylinder\\d?|datastore|mxgraph\\.flowchart\\.database");
    private static final Pattern PERSON = Pattern.compile("(?i)(?:uml)?actor|mxgraph\\.c4\\.person\\d?");

    /// These libraries have outlines, which say nothing about a part.
    private static final Pattern OUTLINE =
            Pattern.compile("mxgraph\\.(?:basic|flowchart|arrows2?|bpmn|mockup)\\..*|.*\\.group\\w*");

    static DrawioCell of(XmlNode node) {
        XmlNode cell = node.name().equals("mxCell") ? node : node.child("mxCell");
        Map<String, String> style = new HashMap<>();
        for (String entry : cell.attribute("style").split(";", 200)) {
            int equals = entry.indexOf('=');
            style.put(equals < 0 ? entry : entry.substring(0, equals), equals < 0 ? "" : entry.substring(equals + 1));
        }
        return new DrawioCell(node, cell, style);
    }

    String id() {
        return owner.attribute("id");
    }

    String parent() {
        return cell.attribute("parent");
    }

    boolean isVertex() {
        return cell.attribute("vertex").equals("1");
    }

    boolean isEdge() {
        return cell.attribute("edge").equals("1");
    }

    boolean isHidden() {
        return cell.attribute("visible").equals("0");
    }

    XmlNode geometry() {
        return cell.child("mxGeometry");
    }

    /// Empty if it's missing.
    String style(String key) {
        return style.getOrDefault(key, "");
    }

    /// Whether it only makes its children move together.
    boolean isGroup() {
        return style.containsKey("group");
    }

    /// Whether it's a cloud's boundary, such as a region or a subnet.
    boolean isBoundary() {
        return !style("grIcon").isEmpty();
    }

    boolean isNote() {
        return style("shape").matches("note2?|callout");
    }

    /// Whether only its words show.
    boolean isText() {
        boolean isUnseen =
                style("strokeColor").equals("none") && style("fillColor").equals("none");
        boolean isOutlined = style("strokeColor").startsWith("#");
        return style("shape").isEmpty()
                && (isUnseen || style.containsKey("edgeLabel") || (style.containsKey("text") && !isOutlined));
    }

    /// Whether it's a line of its parent's list or table.
    boolean isRowOf(DrawioCell parent) {
        return style("shape").matches("tableRow|partialRectangle")
                ? parent.isVertex()
                : !parent.style("childLayout").isEmpty() && (style.containsKey("text") || style.containsKey("line"));
    }

    boolean isCylinder() {
        return CYLINDER.matcher(style("shape")).matches();
    }

    boolean isImage() {
        return !style("image").isEmpty();
    }

    /// The words in the name of its library shape, such as `api gateway`; may be empty.
    String icon() {
        if (PERSON.matcher(style("shape")).matches()) {
            return "user";
        }
        String image = style("image");
        String name = Stream.of(style("resIcon"), style("prIcon"), style("shape"))
                .filter(each -> !each.isEmpty())
                .findFirst()
                .filter(each -> !style("prIcon").isEmpty() || each.startsWith("mxgraph."))
                .filter(each ->
                        each.length() < TEXT_MAX && !OUTLINE.matcher(each).matches())
                .orElse(image.startsWith("img/") ? image.replaceFirst("(_\\d{1,4}x\\d{1,4})?\\.\\w{3}$", "") : "");
        return cut(name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('/')) + 1))
                .replaceAll("(?<=[a-z])(?=[A-Z][a-z])|[-_]", " ")
                .toLowerCase(Locale.ROOT)
                .replace("balancing", "balancer")
                .strip();
    }

    /// @param end `start` or `end`
    Tip tip(String end) {
        String marker = style.getOrDefault(end + "Arrow", end.equals("end") ? "classic" : "none");
        if (marker.isEmpty() || marker.equals("none")) {
            return Tip.NONE;
        }
        return HEAD.matcher(marker).matches() ? Tip.HEAD : Tip.MARK;
    }

    /// Its label as plain text; may be empty.
    String text() {
        String label = owner.attribute(owner.name().equals("mxCell") ? "value" : "label");
        if (owner.attribute("placeholders").equals("1")) {
            label = filledIn(label);
        }
        boolean isHtml = style("html").equals("1") || style("whiteSpace").equals("wrap");
        return cut(isHtml ? HtmlText.plain(label) : label.strip());
    }

    /// C4 shapes keep their words in properties, and have labels such as `%c4Name%`.
    private String filledIn(String label) {
        Matcher placeholder = PLACEHOLDER.matcher(label);
        var filled = new StringBuilder();
        for (int i = 0; i < PLACEHOLDERS_MAX && placeholder.find(); i++) {
            String value = owner.attributes().getOrDefault(placeholder.group(1), placeholder.group());
            placeholder.appendReplacement(filled, Matcher.quoteReplacement(cut(value)));
        }
        return placeholder.appendTail(filled).toString();
    }

    private static String cut(String text) {
        return text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "…" : text;
    }
}
