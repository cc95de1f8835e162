package onsite.app.career;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.web.Form;
import onsite.career.application.Application;
import onsite.career.application.Email;
import onsite.career.application.EmailType;
import onsite.career.application.EmailWriter;
import onsite.career.application.FollowUp;

/// View model of one application.
///
/// @param next the next step; empty if nothing is left to do
/// @param when its date in words, or why nothing is left to do
/// @param action the page's main button; empty if the candidate only has to wait
/// @param letters emails that make sense now
/// @param history past events with their dates
/// @param since the form for when it reached its stage, or ended
/// @param lastChange its time in milliseconds, to undo it
/// @param isNew whether it's unchanged since it was added
public record ApplicationView(
        String id,
        Application now,
        Optional<FollowUp> next,
        String when,
        Optional<Action> action,
        ApplicationForm form,
        List<EmailType> letters,
        List<Event> history,
        ApplicationForm since,
        long lastChange,
        boolean isNew) {

    /// A link, or a form if it has fields.
    public record Action(String words, String address, Map<String, String> fields) {
        static Action link(String words, String address) {
            return new Action(words, address, Map.of());
        }
    }

    public record Event(String date, String what) {}

    /// An email to edit and copy.
    ///
    /// @param sender the candidate's name; empty if nobody entered it
    /// @param signature the form that asks for it
    public record EmailDraft(
            String id, String company, EmailType letter, Email email, String sender, Form signature, String title) {

        /// Whether the candidate has to fill in something besides their name.
        public boolean hasGaps() {
            return email.text().replace(EmailWriter.NO_SENDER, "").contains("[");
        }
    }
}
