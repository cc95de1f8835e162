@import java.util.List
@import onsite.app.platform.html.StatementSection
@param List<StatementSection> passages
@for(var passage : passages)
@if(passage instanceof StatementSection.Prose prose)
<div class="prose">${prose.html()}</div>
@elseif(passage instanceof StatementSection.Story story)
<table class="story"><tbody>
  @for(var step : story.steps())
  <tr>
    @if(!step.time().isEmpty())<td class="when">${step.time()}</td>@endif
    <td colspan="${1 + (step.time().isEmpty() ? 1 : 0) + (step.note().isEmpty() ? 1 : 0)}">${step.what()}</td>
    @if(!step.note().isEmpty())<td class="muted">${step.note()}</td>@endif
  </tr>
  @endfor
</tbody></table>
@endif
@endfor
