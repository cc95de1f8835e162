@param String title
@param String id
@param java.util.List<onsite.app.career.offers.MarketPayTable.Note> notes
@if(!notes.isEmpty())@template.platform.html.fold(title = title, id = id, content = @`
<ul class="inside notes">@for(var note : notes)<li><p><b>${note.name()}.</b> ${note.text()}<br><span class="hint-line">${note.source()}</span></p></li>@endfor</ul>`)@endif
