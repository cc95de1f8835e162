@import onsite.debrief.Timeline
@param java.util.List<Timeline.Entry> entries
<div class="lines">
  @for(var entry : entries)
    <div class="${entry.isTheirs() ? "me" : null}">
      <b>${entry.isTheirs() ? "You" : entry.kind() == Timeline.Kind.RESULT ? "Onsite" : "Interviewer"}</b>
      @if(entry.kind() == Timeline.Kind.WORK)
        <pre class="value" tabindex="0" role="group" aria-label="Your work">${entry.text()}</pre>
      @else
        <p class="asks">${entry.text()}</p>
      @endif
    </div>
  @endfor
</div>
