@import onsite.debrief.Moment
@import onsite.debrief.Timeline
@import onsite.exercise.text.HumanFormat
@param Timeline timeline
@param String candidate = "You"
@param String address = ""
@param java.util.function.Predicate<Moment> canRetry = null
<ol class="round-lines">
  @for(int i = 0; i < timeline.entries().size(); i++)
    !{var entry = timeline.entries().get(i); int number = i + 1;}
    <li id="line-${number}" class="${entry.isTheirs() ? "me" : null}">
      <p class="hint-line">
        ${number} ·
        <b>${entry.isTheirs() ? candidate : entry.kind() == Timeline.Kind.RESULT ? "Onsite" : "Interviewer"}</b>
        @if(!entry.moment().clock().isZero())· ${HumanFormat.clock(entry.moment().clock())}@endif
      </p>
      @if(entry.kind() == Timeline.Kind.WORK)
        <pre class="value" tabindex="0" role="group" aria-label="Line ${number}">${entry.text()}</pre>
      @elseif(entry.kind() == Timeline.Kind.CANDIDATE)
        <p class="asks">${entry.text()}</p>
      @elseif(entry.plain())
        <div class="prose"><p>${entry.text()}</p></div>
      @else
        <div class="prose">${onsite.app.interview.feedback.FeedbackView.render(entry.text())}</div>
      @endif
      @if(entry.isTheirs() && canRetry != null && canRetry.test(entry.moment()))
        @template.interview.feedback.retry(address = address, moment = entry.moment(), label = "Try again from line " + number)
      @endif
    </li>
  @endfor
</ol>
