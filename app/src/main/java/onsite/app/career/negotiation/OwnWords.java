package onsite.app.career.negotiation;

import io.javalin.http.Context;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.html.Form;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageDraft;
import onsite.career.negotiation.NegotiationMove.Kind;

/// The candidate's own words on their way to a move: typed, allowed to leave this computer, read, and confirmed.
/// The page's forms carry all of it, so nothing is stored with the call until the move is made.
///
/// @param server empty without a model that the candidate may use
/// @param allowed the digest of the remote server that the candidate said yes to in this call; may be empty
/// @param proposed the [#signature] of the model's move; empty unless the candidate has to confirm one
/// @param draftVersion of the draft that has the text
/// @param failure why the text didn't become a move; may be empty
public record OwnWords(
        Optional<LlmEndpoint> server,
        String text,
        String allowed,
        String proposed,
        String draftVersion,
        String failure) {
    public static final int CHARACTERS_MAX = 1_000;

    /// @param allowedBefore the digest that's stored with the call; may be empty
    static OwnWords sent(Context context, Optional<LlmEndpoint> server, String allowedBefore) {
        String allowed = FormParams.optionalText(context, "allowed", 64);
        return new OwnWords(
                server,
                FormParams.optionalText(context, "words", CHARACTERS_MAX),
                allowed.isEmpty() ? allowedBefore : allowed,
                FormParams.field(context, "proposed"),
                FormParams.field(context, PageDraft.VERSION_FIELD),
                "");
    }

    static OwnWords none(Optional<LlmEndpoint> server, String allowed) {
        return new OwnWords(server, "", allowed, "", "", "");
    }

    OwnWords proposing(Kind kind, Form form) {
        return new OwnWords(server, text, allowed, signature(kind, form), draftVersion, "");
    }

    OwnWords failing(String sentence) {
        return new OwnWords(server, text, allowed, "", draftVersion, sentence);
    }

    private static String signature(Kind kind, Form form) {
        return MoveForm.fields(kind).stream().map(form::value).collect(Collectors.joining("|", kind.id() + "|", ""));
    }

    /// The words for the transcript; empty if the candidate corrected the move, because they may no longer fit it.
    Optional<String> confirmedAs(Kind kind, Form form) {
        return Optional.of(text).filter(words -> !words.isEmpty() && proposed.equals(signature(kind, form)));
    }

    public boolean isProposed() {
        return !proposed.isEmpty();
    }

    /// The server, if the words would leave this computer.
    public Optional<LlmEndpoint> remote() {
        return server.filter(endpoint -> !endpoint.isOnThisMachine());
    }

    /// Whether there are words that mustn't be sent before a yes.
    public boolean needsConsent() {
        return !text.isEmpty()
                && remote().filter(endpoint -> !endpoint.serverDigest().equals(allowed))
                        .isPresent();
    }
}
