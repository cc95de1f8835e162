package onsite.app.group.sharing;

import java.util.List;
import java.util.Map;
import onsite.app.platform.html.FormattedTime;
import onsite.app.platform.html.ReviewedFile;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Member;

/// The view model of `work.jte`.
///
/// @param reader the work's owner, or a teacher
/// @param comments oldest first
public record SharedWorkView(SharedWork work, Member reader, List<Posted> comments, CommentForm form) {
    public SharedWorkView {
        comments = List.copyOf(comments);
    }

    /// @param entry its id in the member's journal
    public record Posted(String entry, Comment comment, FormattedTime at) {
        public String id() {
            return Comment.id(entry);
        }
    }

    /// The page has one form: below a line, or else below the files.
    ///
    /// @param file empty for a comment on the work as a whole
    /// @param complaint may be empty
    public record CommentForm(String file, int line, String text, String complaint) {
        public boolean isAt(String otherFile, int otherLine) {
            return file.equals(otherFile) && line == otherLine;
        }
    }

    public boolean isOwn() {
        return reader.equals(work.owner());
    }

    /// The page of one of the owner's submissions or rounds, for this reader.
    public String address(String id) {
        return isOwn() ? SharedWorkPages.ownAddress(id) : SharedWorkPages.teachersAddress(work.owner(), id);
    }

    public String address() {
        return address(work.id());
    }

    public String commentLink(String file, int line) {
        return FormParams.address(address(), Map.of("file", file, "line", String.valueOf(line))) + "#comment-text";
    }

    public List<Posted> at(String file, int line) {
        return comments.stream()
                .filter(each ->
                        each.comment().file().equals(file) && each.comment().line() == line)
                .toList();
    }

    /// Those about the work as a whole, and those whose line is gone, as after deleting a recording.
    public List<Posted> general() {
        return comments.stream()
                .filter(each ->
                        !work.hasLine(each.comment().file(), each.comment().line()))
                .toList();
    }

    /// Unchanged files of a whole program are folded.
    public boolean isOpen(ReviewedFile file) {
        return work.files().size() == 1
                || file.isChanged()
                || form.file().equals(file.name())
                || comments.stream().anyMatch(each -> each.comment().file().equals(file.name()));
    }

    public String draft() {
        return Erasable.Type.COMMENT.draft(work.id());
    }
}
