@import onsite.codebase.diff.CodeDiff
@param CodeDiff diff
@param String label
@param String caption
@if(diff.rows().isEmpty())
<p class="hint-line">The code hasn't changed.</p>
@else
<div class="framed" role="region" tabindex="0" aria-label="${label}">
<table class="diff">
  <caption class="unseen">${caption}</caption>
  <tbody>
  @for(var row : diff.rows())
  <tr class="${row.kind()}">
    @if(row.kind().equals("gap"))
    <td colspan="4">${row.text()}</td>
    @else
    <td class="ln">${row.before()}</td><td class="ln">${row.after()}</td><td class="sign">${row.sign()}</td><td>${row.text()}</td>
    @endif
  </tr>
  @endfor
  </tbody>
</table>
</div>
@endif
