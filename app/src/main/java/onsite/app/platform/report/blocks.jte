@import java.util.List
@import java.util.function.Function
@import onsite.app.platform.report.ReportBlock
@import onsite.app.platform.text.DisplaySanitizer
@import onsite.app.platform.html.Html
@param List<ReportBlock> blocks
@param Function<ReportBlock.Figure, Html> figures
@param String prefix = "evidence-"
@for(int i = 0; i < blocks.size(); i++)
!{ReportBlock block = blocks.get(i); String heading = prefix + i;}
@if(block instanceof ReportBlock.Paragraph paragraph)
<p class="say">${DisplaySanitizer.of(paragraph.text())}</p>
@elseif(block instanceof ReportBlock.Note note)
<p class="hint-line" id="${note.id()}">${DisplaySanitizer.of(note.text())}</p>
@elseif(block instanceof ReportBlock.Output output)
@template.platform.report.printed(text = DisplaySanitizer.of(output.text()))
@elseif(block instanceof ReportBlock.Items list)
<section>
  <h2>${list.title()}</h2>
  <ul class="plain-list">@for(var item : list.items())<li>${DisplaySanitizer.of(item)}</li>@endfor</ul>
</section>
@elseif(block instanceof ReportBlock.Table table)
<section aria-labelledby="${heading}">
  <h2 id="${heading}">${table.title()}</h2>
  <div class="costs-frame" role="group" aria-labelledby="${heading}" tabindex="0"><table class="costs">
    <thead><tr>@for(var name : table.header())<th scope="col">${name}</th>@endfor</tr></thead>
    <tbody>
      @for(var row : table.rows())
      <tr>
        <th scope="row">${DisplaySanitizer.of(row.getFirst())}</th>
        @for(var cell : row.subList(1, row.size()))
        <td>${DisplaySanitizer.of(cell)}</td>
        @endfor
      </tr>
      @endfor
    </tbody>
  </table></div>
  @if(!table.note().isEmpty())<p class="hint-line">${table.note()}</p>@endif
</section>
@elseif(block instanceof ReportBlock.Remarks review)
<section aria-labelledby="${heading}">
  <h2 id="${heading}">${review.title()}</h2>
  <ul class="notes">
    @for(var remark : review.remarks())
    <li><div class="stack">
      <h3>${remark.title()}</h3>
      <p>${DisplaySanitizer.of(remark.text())}</p>
      @if(!remark.quote().isEmpty())
      <pre class="value" tabindex="0" role="group" aria-label="Quoted code">${DisplaySanitizer.of(remark.quote())}</pre>
      @endif
      <div>
        <button type="button" class="small at" data-file="${remark.file()}" data-line="${remark.line()}" data-column="0"
            data-severity="info" data-text="${remark.text()}">${remark.file()}, line ${remark.line()}</button>
      </div>
    </div></li>
    @endfor
  </ul>
</section>
@elseif(block instanceof ReportBlock.Diff diff)
<details class="more" open="${diff.open()}">
  <summary>${diff.file()} <span class="muted">${diff.change()}</span></summary>
  @template.platform.html.diff(diff = diff.diff(), label = "Changes in " + diff.file(), caption = "Lines removed and added in " + diff.file())
</details>
@else
${figures.apply((ReportBlock.Figure) block)}
@endif
@endfor
