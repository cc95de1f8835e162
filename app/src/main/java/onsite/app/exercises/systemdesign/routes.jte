@import onsite.app.exercises.systemdesign.DesignRoomView
@param onsite.app.exercises.systemdesign.DesignHeardView heard
@param String address
@for(var route : heard.routes())
<div class="route" data-route="${route.pairs()}" data-shown="${heard.isInReview() && route.first()}">
  <p tabindex="0">${route.words()}</p>
  @for(String quote : route.quotes())<p><q>${quote}</q></p>@endfor
  <details class="more">
    <summary aria-label="Correct the route of ${route.request()}">Correct it</summary>
    <form method="post" action="${address}/walk" class="stack walk" data-parts="${DesignRoomView.PARTS}">
      <input type="hidden" name="request" value="${route.request()}">
      <p class="hint-line">Walk me through it. Click two boxes on the board to add a step, and mark the step after which the caller has its answer.</p>
      <ol>
        @for(int i = 0; i < route.steps().size(); i++)
        @template.exercises.systemdesign.step(step = route.steps().get(i), parts = heard.parts(), number = i + 1, replies = i + 1 == route.awaited())
        @endfor
      </ol>
      <div class="row">
        <button type="button" class="small" data-add-step>Add a step</button>
        <button class="small">Save the route</button>
      </div>
    </form>
  </details>
</div>
@endfor
@for(String remark : heard.remarks())
<p class="hint-line">${remark}</p>
@endfor
