<%-- What a repair has instead of an interviewer. --%>
@import onsite.app.platform.html.Icons
@param onsite.app.exercises.systemdesign.DesignRoomView view
<div class="round-panel">
  <section class="talk" id="talk" aria-label="Results and hints">
    <div class="lines" id="talk-log" role="log" aria-label="Conversation" tabindex="0">
      @if(view.now().isRepair())
        <p class="hint-line" id="guided" role="note">This is a repair, so there's no interviewer. Change your design, and run it again.</p>
      @endif
      @template.platform.rounds.lines(conversation = view.conversation())
    </div>
    <form method="post" action="${view.address()}/hint" class="answering" id="clarify" data-parts="talk-log clarify needs">
      <input type="hidden" name="given" value="${view.conversation().hintsGiven()}">
      <p><button class="small">${Icons.of("lightbulb")}Get a hint</button></p>
    </form>
  </section>
</div>
<dialog id="ending" aria-labelledby="ending-title">
  <h2 id="ending-title">Stop here?</h2>
  <p>Your design counts as it is now, and you can't come back to it.</p>
  <div class="row">
    <form method="post" action="${view.address()}/end" data-wait="One moment…">
      <input type="hidden" name="review" value="yes">
      <button class="primary">See how it went</button>
    </form>
    <form method="dialog"><button autofocus>Keep going</button></form>
  </div>
</dialog>
