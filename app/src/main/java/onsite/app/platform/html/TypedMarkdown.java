package onsite.app.platform.html;

import java.util.regex.Pattern;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Delimited;
import org.commonmark.node.Emphasis;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Node;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.node.Text;
import org.jspecify.annotations.Nullable;

/// Renders Markdown that a programmer typed without thinking of Markdown: `a*b*c`, `2**n` and `__init__` stay as they
/// are, and so do line breaks.
public final class TypedMarkdown {
    private static final Pattern ENDS_IN_OPERAND = Pattern.compile("[\\p{L}\\p{N})\\]]$");
    private static final Pattern BEGINS_WITH_OPERAND = Pattern.compile("^[\\p{L}\\p{N}(\\[]");
    private static final Pattern IDENTIFIER = Pattern.compile("\\w+");

    private TypedMarkdown() {}

    public static Html render(String markdown) {
        Node document = Markdown.parse(markdown);
        document.accept(new AbstractVisitor() {
            @Override
            public void visit(Emphasis node) {
                visitChildren(node);
                keepIfCode(node);
            }

            @Override
            public void visit(StrongEmphasis node) {
                visitChildren(node);
                keepIfCode(node);
            }

            @Override
            public void visit(SoftLineBreak node) {
                node.insertAfter(new HardLineBreak());
                node.unlink();
            }
        });
        return Markdown.render(document);
    }

    private static <N extends Node & Delimited> void keepIfCode(N node) {
        boolean isInsideWord = ENDS_IN_OPERAND.matcher(text(node.getPrevious())).find()
                || BEGINS_WITH_OPERAND.matcher(text(node.getNext())).find();
        boolean isDunder = node.getOpeningDelimiter().equals("__")
                && node.getFirstChild().getNext() == null
                && IDENTIFIER.matcher(text(node.getFirstChild())).matches();
        if (!isInsideWord && !isDunder) {
            return;
        }
        node.insertBefore(new Text(node.getOpeningDelimiter()));
        while (node.getFirstChild() != null) {
            node.insertBefore(node.getFirstChild());
        }
        node.insertBefore(new Text(node.getClosingDelimiter()));
        node.unlink();
    }

    private static String text(@Nullable Node node) {
        return node instanceof Text text ? text.getLiteral() : "";
    }
}
