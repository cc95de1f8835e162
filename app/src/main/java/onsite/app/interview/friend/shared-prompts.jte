<%-- Hints, answers or follow-ups, each with a button that shows it to the candidate. --%>
@import onsite.app.platform.html.Icons
@param onsite.app.interview.friend.SharedRoundView.Seat seat
@param java.util.List<onsite.app.interview.friend.SharedRoundView.Prompt> prompts
@param String what
@param String title
@if(!prompts.isEmpty())
<details open><summary><b>${title}</b></summary>
<ul class="prompts" id="${what}s" data-follows>@for(var prompt : prompts)
  <li>
    <div>
      @if(!what.equals("hint"))
      <div class="prose ${what.equals("answer") ? "muted" : ""}">${prompt.question()}</div>
      @endif
      <div class="prose ${what.equals("follow-up") ? "muted" : ""}">${prompt.answer()}</div>
    </div>
  @if(prompt.shown())<span class="state solved">${Icons.of("check")}Shown</span>
  @elseif(seat.phase().equals("running"))
  <form method="post" action="${seat.address()}/show" data-acts>
    <input type="hidden" name="what" value="${what}">
    <input type="hidden" name="index" value="${prompt.index()}">
    <button class="small" aria-label="Show ${what} ${prompt.index() + 1}" title="${what.equals("follow-up") ? "Shows the question, without the answer" : null}">Show</button>
  </form>
  @endif</li>
@endfor</ul></details>
@endif
