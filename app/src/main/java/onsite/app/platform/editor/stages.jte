@import java.util.List
@import onsite.app.platform.editor.StagedAttempt
@import onsite.app.platform.html.Icons
@param List<StagedAttempt.Part> parts
@param int stage
@param String noun = "Stage"
<ol class="stage-line" id="stages" aria-label="${noun}s">
  @for(var part : parts)
  <li class="${part.passed() ? "done" : ""}" aria-current="${part.number() == stage ? "step" : null}">
    @if(part.passed())
    ${Icons.of("check")}<span class="unseen">Passed: </span>
    @endif
    @if(part.address().isEmpty() || part.number() == stage)
    ${noun} ${part.number()}
    @else
    <a href="${part.address()}">${noun} ${part.number()}</a>
    @endif
  </li>
  @endfor
</ol>
