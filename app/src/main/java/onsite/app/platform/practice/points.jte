@param String title
@param java.util.List<String> lines
@if(!lines.isEmpty())
@template.platform.html.fold(title = title, content = @`<div class="inside prose"><ul>@for(String line : lines)<li>${line}</li>@endfor</ul></div>`)
@endif
