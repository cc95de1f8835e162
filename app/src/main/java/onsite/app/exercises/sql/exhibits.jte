@import java.util.List
@import onsite.app.platform.text.DisplaySanitizer
@import onsite.sql.Exhibit
@param List<Exhibit> exhibits
<div class="exhibits">
  @for(var exhibit : exhibits)
  !{String title = DisplaySanitizer.of(exhibit.title()); String text = DisplaySanitizer.of(exhibit.text());}
  @if(exhibit.kind() == Exhibit.Kind.TABLE)
  <figure class="${title.equals("Result") ? "whole" : null}" role="group" aria-label="${title}" tabindex="0">
    <figcaption>${title}</figcaption>
    @if(exhibit.rows().isEmpty())<p class="hint-line">No rows</p>@else
    !{boolean marked = exhibit.marks().stream().anyMatch(mark -> !mark.isEmpty());}
    <table class="rows-table">
      <thead><tr>@for(var name : exhibit.columns())<th scope="col">${DisplaySanitizer.of(name)}</th>@endfor @if(marked)<th scope="col"><span class="unseen">Remark</span></th>@endif</tr></thead>
      <tbody>
      @for(int row = 0; row < exhibit.rows().size(); row++)
      !{String mark = exhibit.marks().get(row);}
      <tr class="${mark.isEmpty() ? null : "marked"}">
        @for(var cell : exhibit.rows().get(row))<td class="${cell.equals("NULL") ? "muted" : null}">${DisplaySanitizer.of(cell)}</td>@endfor
        @if(marked)<td class="remark">${mark}</td>@endif
      </tr>
      @endfor
      </tbody>
    </table>
    @endif
    @if(!text.isEmpty())<p class="hint-line">${text}</p>@endif
  </figure>
  @elseif(exhibit.kind() == Exhibit.Kind.LISTING)
  <figure class="whole"><figcaption>${title}</figcaption><pre class="value" tabindex="0" role="group" aria-label="${title}">${text}</pre></figure>
  @elseif(exhibit.kind() == Exhibit.Kind.SCRIPT)
  <p class="whole"><button type="button" class="small" data-take="failing-case">Open it in the scratchpad</button><span id="failing-case" hidden>${exhibit.text()}</span></p>
  @elseif(!text.isEmpty())
  <p class="whole">${text}</p>
  @endif
  @endfor
</div>
