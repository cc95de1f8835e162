package onsite.app.exercises.codereview;

import java.util.List;
import onsite.app.platform.lifecycle.RetiredPages;
import onsite.app.platform.lifecycle.SessionStartView;
import onsite.exercise.Language;

/// The view model of the start page for code reviews.
///
/// @param languages the installed ones, the candidate's usual one first
public record CodeReviewStartView(
        SessionStartView<?> start, List<Language> languages, List<RetiredPages.Link> retired) {}
