<%-- What a guided round has instead of an interviewer. --%>
@import onsite.app.exercises.systemdesign.DesignRoomView
@param DesignRoomView view
<div id="guide">
  @if(view.seat().guided())
  @if(!view.now().isRepair() && !view.questions().isEmpty())
  <details class="more" id="fact-list" open="${view.hasJustPicked()}">
    <summary>Look up a requirement</summary>
    <input type="search" id="fact-search" aria-label="Search the questions" placeholder="Search, such as “peak”" autocomplete="off">
    <form method="post" action="${view.address()}/fact" data-parts="${DesignRoomView.PARTS}" data-focus="fact-search say">
      <ul>
        @for(var question : view.questions())
        <li data-words="${question.words()}"><button class="small quiet" name="id" value="${question.id()}">${question.text()}</button></li>
        @endfor
      </ul>
    </form>
    <p class="hint-line" id="no-fact" role="status" hidden>No question has those words. Try another word, or state what you assume.</p>
  </details>
  @endif
  <div class="row">
    @if(view.hasProbe())
    <form method="post" action="${view.address()}/probe" data-parts="talk-log guide" data-focus="say">
      <button class="small">Ask me a question</button>
    </form>
    @endif
    <form method="post" action="${view.address()}/hint" data-parts="talk-log needs guide" data-focus="say">
      <input type="hidden" name="given" value="${view.now().transcript().help().size()}">
      <button class="small" title="${view.now().isRepair() ? null : "Hints can lower your grade"}">Give me a hint</button>
    </form>
  </div>
  @endif
</div>
