@import onsite.systemdesign.MetricFormat
@param onsite.app.interview.mock.SharedDiagramRoutes.View view
<div id="picture">@if(view.canvas().isPresent())@template.platform.drawing.canvas(canvas = view.canvas().get())@else<div class="drawn"><p class="muted">Add a part to begin.</p></div>@endif</div>
<div id="mistakes" role="status" data-broken="${!view.complaint().isEmpty()}">@if(!view.complaint().isEmpty())<p class="hint-line">${view.complaint()}</p>@endif</div>
<select id="from" name="from">@for(String name : view.names())<option value="${name}">${MetricFormat.label(name)}</option>@endfor<option value="">nothing</option></select>
<select id="to" name="to">@for(String name : view.names().reversed())<option value="${name}">${MetricFormat.label(name)}</option>@endfor</select>
