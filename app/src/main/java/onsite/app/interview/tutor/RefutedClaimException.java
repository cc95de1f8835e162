package onsite.app.interview.tutor;

/// A model's reply can't be shown. The message tells the model and the candidate why, and gives nothing away.
final class RefutedClaimException extends Exception {
    private static final long serialVersionUID = 1;

    RefutedClaimException(String sentence) {
        super(sentence);
    }

    String sentence() {
        return String.valueOf(getMessage());
    }
}
