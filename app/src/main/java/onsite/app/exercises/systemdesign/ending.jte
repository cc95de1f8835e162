@param onsite.app.exercises.systemdesign.DesignRoomView view
!{var now = view.now();}
<dialog id="ending" aria-labelledby="ending-title">
  <h2 id="ending-title">End the interview?</h2>
  @if(now.isRepair() || !view.seat().guided() || (now.isWrappingUp() && now.openInvariant().isEmpty()))
  <p>@if(now.isSimulated())Onsite measures your design as it is now. @endif You can't undo this.</p>
  @else
  <p class="notice warn">The interviewer has more questions. If you end now, they stay unanswered.</p>
  @endif
  <div class="row">
    <form method="post" action="${view.address()}/end" data-wait="${now.isSimulated() ? "Measuring…" : null}">
      <input type="hidden" name="review" value="yes">
      <button class="primary">End the interview</button>
    </form>
    <form method="dialog">
      <button autofocus>Keep going</button>
    </form>
  </div>
</dialog>
