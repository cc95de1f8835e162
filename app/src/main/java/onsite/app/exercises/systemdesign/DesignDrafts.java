package onsite.app.exercises.systemdesign;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import onsite.app.platform.lifecycle.Session;
import onsite.app.platform.store.Draft;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.DraftStore;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.web.PageDraft;
import onsite.coach.session.TimedEvent;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;

/// The drafts of a design interview's fields: the drawing, the API, the tables, and each estimate.
///
/// The first three count at once, but only enter the journal with the next message or step. An estimate is an event as
/// soon as it's saved, because the interviewer replies to it. Whatever else changes a field has to go through this
/// class, or its draft would undo the change.
record DesignDrafts(Session<DesignEvent, DesignSession> session) {
    static final String BOARD = "board";
    static final String API = "api";
    static final String DATA = "data";

    /// The field of an estimate is this, followed by its id.
    static final String ESTIMATE = "estimate-";

    private static String places(SubmissionId session) {
        return "design/" + session.text() + "/";
    }

    /// Implements [onsite.app.platform.lifecycle.SessionStore.Drafts].
    static List<TimedEvent<DesignEvent>> asEvents(DraftStore drafts, SubmissionId session, DesignSession stored) {
        List<TimedEvent<DesignEvent>> events = new ArrayList<>();

        Map<String, String> written = new HashMap<>(Map.of(API, stored.written(API), DATA, stored.written(DATA)));
        for (Draft draft : drafts.under(places(session)).reversed()) {
            String field = draft.editor().place().substring(places(session).length());
            String text = draft.text().source();
            if (field.equals(BOARD) && !text.equals(stored.board())) {
                events.add(new TimedEvent<>(new DesignEvent.Draw(text), draft.at()));
            } else if (written.containsKey(field) && !text.equals(written.get(field))) {
                written.put(field, text);
                var note = new DesignEvent.Note(written.getOrDefault(API, ""), written.getOrDefault(DATA, ""));
                events.add(new TimedEvent<>(note, draft.at()));
            }
        }
        return events;
    }

    boolean has(String field) {
        return List.of(BOARD, API, DATA).contains(field)
                || session.state().interview().estimates().stream()
                        .anyMatch(each -> field.equals(ESTIMATE + each.id()));
    }

    DraftKey.OfText key(String field) {
        return new DraftKey.OfText(places(session.id()) + field);
    }

    PageDraft forPage(String field) {
        return PageDraft.of(journal().drafts(), key(field), session.address() + "/drafts/" + field);
    }

    /// Saves a field's draft, and stores the events that can't wait.
    ///
    /// @param save writes the draft
    void save(String field, Runnable save) {
        if (field.startsWith(ESTIMATE)) {
            journal().inTransaction(() -> {
                save.run();
                journal()
                        .drafts()
                        .find(key(field))
                        .ifPresent(draft -> estimate(
                                field.substring(ESTIMATE.length()), draft.text().source()));
            });
            return;
        }
        save.run();
        // The debrief says when the drawing began, and what was known by then.
        boolean hasBegun = session.events().stream().anyMatch(each -> each.event() instanceof DesignEvent.Draw);
        if (field.equals(BOARD) && !hasBegun) {
            session.reloaded().recordDrafts();
        }
    }

    private void estimate(String id, String text) {
        Session<DesignEvent, DesignSession> latest = session.reloaded();
        if (!latest.state().isOver()
                && !text.equals(latest.state().sheet().estimates().getOrDefault(id, ""))) {
            latest.append(new DesignEvent.Estimate(id, text));
        }
    }

    /// Stores texts that a script or a page without script has sent.
    ///
    /// @param texts by field; no estimates
    void write(Map<String, String> texts) {
        journal().inTransaction(() -> {
            session.reloaded().recordDrafts();
            texts.forEach((field, text) -> journal().drafts().overwrite(key(field), text, now()));
            session.reloaded().recordDrafts();
        });
    }

    /// Stores an estimate that a script or a page without script has sent.
    void writeEstimate(String id, String text) {
        journal().inTransaction(() -> {
            estimate(id, text);
            followEstimates();
        });
    }

    /// Brings the estimates' drafts up to date with the events.
    void followEstimates() {
        journal().inTransaction(() -> {
            DesignSession latest = session.reloaded().state();
            for (var estimate : latest.interview().estimates()) {
                DraftKey.OfText key = key(ESTIMATE + estimate.id());
                String text = latest.sheet().estimates().getOrDefault(estimate.id(), "");
                String drafted = journal()
                        .drafts()
                        .find(key)
                        .map(it -> it.text().source())
                        .orElse("");
                if (!text.equals(drafted)) {
                    journal().drafts().overwrite(key, text, now());
                }
            }
        });
    }

    private Journal journal() {
        return session.store().journal();
    }

    private Instant now() {
        return session.store().clock().instant();
    }
}
