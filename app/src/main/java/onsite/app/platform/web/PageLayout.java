package onsite.app.platform.web;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import onsite.app.platform.html.FoldedTabs;
import onsite.app.platform.html.NotePanel;
import onsite.app.platform.html.TutorLink;

/// The model of the layout around every page.
///
/// @param title of the page, without the program's name
/// @param nonce the CSP nonce for inline scripts
/// @param query the current search, shown in the search field
/// @param protection without a sandbox, every page shows a prompt or a warning
/// @param kinds the tabs under Practice, computed only by pages that show them
/// @param drafts loads the draft of a form by its name
/// @param paging for a long list whose items are cheap to build
public record PageLayout(
        String title,
        String path,
        Section section,
        String query,
        Assets assets,
        String nonce,
        SandboxStatus protection,
        Supplier<FoldedTabs> kinds,
        RequestIdentity visitor,
        Optional<PageJournal> journal,
        Optional<NotePanel> note,
        Optional<TutorLink> tutor,
        Function<String, PageDraft.OfForm> drafts,
        Paging paging) {

    /// @param name unique among a person's forms, such as `story.ID`
    public PageDraft.OfForm draft(String name) {
        return drafts.apply(name);
    }

    public boolean isolated() {
        return protection == SandboxStatus.SANDBOX;
    }

    /// A page's section in the top navigation bar.
    public enum Section {
        TODAY,
        PRACTICE,
        MOCK,
        PROGRESS,
        JOBS,
        TEACHING,
        SETUP,
        NONE;

        /// The value of `aria-current`; null omits the attribute.
        public @org.jspecify.annotations.Nullable String current(Section shown) {
            return this == shown ? "page" : null;
        }
    }
}
