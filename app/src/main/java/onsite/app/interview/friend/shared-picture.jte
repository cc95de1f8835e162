@param onsite.app.interview.friend.SharedDiagramRoutes.View view
<div id="picture">@template.platform.drawing.whiteboard(view = view.board())</div>
<div id="mistakes" role="status" data-broken="${!view.complaint().isEmpty()}">
  @if(!view.complaint().isEmpty())<p class="hint-line">${view.complaint()}</p>@endif
</div>
