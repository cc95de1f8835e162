@param String title
@param java.util.List<onsite.app.platform.rounds.ReadingView.Point> points
@if(!points.isEmpty())
<h3>${title}</h3>
<ul class="points">@for(var point : points)
  <li><b>${point.name()}.</b> @if(!point.remark().isEmpty())<i>${point.remark()}</i>@endif ${point.advice()}
  @if(point.passage().isPresent())@template.platform.rounds.quote(passage = point.passage().get())@endif</li>
@endfor</ul>
@endif
