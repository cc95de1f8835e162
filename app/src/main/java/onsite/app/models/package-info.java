/// The optional LLM interviewer, on any OpenAI-compatible server.
///
/// [LanguageModelSettings] stores its address and key, and [LanguageModelClient] is the client. A feature describes the
/// state of an interview in an [InterviewerPrompt]; [LlmInterviewerRemarks] calls the model, and stores the sentences
/// that pass [LlmReplyFilter]. Remarks are stored apart from the candidate's work, so no grade can depend on them.
///
/// No page load waits for the model: a loaded page posts the form in `remark.jte`.
@NullMarked
package onsite.app.models;

import org.jspecify.annotations.NullMarked;
