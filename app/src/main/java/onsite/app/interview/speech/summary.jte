@import java.util.Optional
@import onsite.app.interview.speech.TranscriptView
@param Optional<TranscriptView> view
@param boolean ready
@param long now
@param String recipient
<div id="heard-part" data-ready="${ready ? "true" : null}" data-now="${now}" data-recipient="${recipient}">
@if(view.isPresent())
!{var heard = view.get();}
<section aria-labelledby="heard-title">
  <div class="list-head">
    <h2 id="heard-title">${heard.isRehearsal() ? "Your latest recording" : "What your interviewer heard"}</h2>
    @if(heard.report().isPresent())
    <a href="${heard.address()}">Read the transcript</a>
    @endif
  </div>
  @if(heard.progress().isPresent())@template.interview.speech.progress(percent = heard.progress().get())@endif
  @if(!heard.trouble().isEmpty())<p class="notice warn">${heard.trouble()}</p>@endif
  @if(heard.report().isPresent())@template.interview.speech.findings(findings = heard.report().get().findings())@endif
  @if(heard.report().isPresent() && !heard.isRehearsal())<p class="hint-line">Silences and timing don't change your result.</p>@endif
  @if(heard.words().isPresent())@template.platform.answers.feedback(view = heard.words().get())@endif
</section>
@endif
</div>
