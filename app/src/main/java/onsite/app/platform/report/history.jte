@import java.util.List
@import onsite.app.platform.report.SubmissionHistoryView
@param List<SubmissionHistoryView.Row> rows
@param boolean named
<ul class="tasks dense submissions" aria-label="Submissions">
  @for(var row : rows)
  <li><a href="/submissions/${row.id()}">
    <span class="verdict ${row.verdict().tone()}">${row.verdict().svg()}</span>
    <span class="name">@if(named)${row.exercise().name()}@else<time datetime="${row.at().iso()}" title="${row.at().exact()}">${row.at().words()}</time>@endif</span>
    @if(row.statement().isPresent())
    !{var stated = row.statement().get();}
    !{var outcome = stated.compared() ? ": " + stated.outcome().replace("not clear", "not confirmed") : " stated";}
    <small>${row.language()} · ${stated.growth()}${outcome}</small>
    @else
    <small>${row.language()}</small>
    @endif
    <span class="time"><span class="${row.verdict().tone()}">${row.verdict().label()}</span></span>
  </a></li>
  @endfor
</ul>
