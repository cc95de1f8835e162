@param onsite.app.exercises.incident.TimeSeriesChart chart
@param int height = 28
@param String label = null
!{int top = chart.headroom();}
<svg class="strip-chart" height="${top + height + 1}" role="${label == null ? null : "img"}" aria-label="${label}" aria-hidden="${label == null ? "true" : null}">
  <svg y="${top}" width="100%" height="${height}" viewBox="0 0 ${chart.columns()} 100" preserveAspectRatio="none" overflow="visible">
    <path class="base" d="M0 100h${chart.columns()}"/>
    @for(var shape : chart.shapes())<path class="${shape.style()}" d="${shape.path()}"/>@endfor
  </svg>
  @for(var mark : chart.marks())<line class="did" x1="${mark.x()}" x2="${mark.x()}" y1="${mark.label().isEmpty() ? top : 18 * mark.row() + 2}" y2="${top + height}"/>@endfor
  @for(var mark : chart.marks())
  @if(!mark.label().isEmpty())
  <text class="say ${mark.ends() ? "end" : ""} ${mark.minor() ? "minor" : ""}" x="${mark.x()}" dx="${mark.ends() ? -6 : 6}" y="${18 * mark.row() + 12}">${mark.label()}</text>
  @endif
  @endfor
</svg>
