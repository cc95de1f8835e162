@import java.util.List
@import onsite.app.interview.speech.SpeechFeedback
@param List<SpeechFeedback> findings
<ol class="noticed">
  @for(var finding : findings)
  <li data-tone="${finding.tone().id()}">
    <span class="at">${finding.time()}</span>
    <p>
      <b>${finding.title()}</b>
      <span class="hint-line">${finding.detail()}</span>
    </p>
    <span class="how">${finding.result()}</span>
  </li>
  @endfor
</ol>
