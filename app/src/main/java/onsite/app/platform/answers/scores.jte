@import onsite.coach.session.ScoreRow
@param java.util.List<ScoreRow> rows
@if(!rows.isEmpty())
<ul class="scores">@for(var row : rows)
  !{boolean none = row.value().startsWith("0 of");}
  <li>
    <b>${row.name()}</b>
    <span class="score ${2 * row.points() < row.most() ? "low" : ""}">
      @if(none)
      <span class="v-wa" aria-hidden="true">No points</span>
      @else
      @for(int i = 0; i < row.most(); i++)
      <i class="${i < row.points() ? "earned" : null}"></i>
      @endfor
      @endif
      <span class="${none ? "unseen" : null}">${row.value()}</span>
    </span>
    <div>@for(String line : row.measured().lines().toList())<p class="${line.matches("\\d.* = .*") ? "hint-line" : null}">${line}</p> @endfor</div>
  </li>
@endfor</ul>
@endif
