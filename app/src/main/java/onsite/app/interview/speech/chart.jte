@import onsite.app.interview.speech.SpeechTimeline
@param SpeechTimeline chart
!{int top = chart.top(); int height = chart.typed().isEmpty() ? 48 : 72;}
<figure class="sound">
  <svg height="${top + height}" role="img" aria-label="When you spoke and typed. The transcript below has the same times.">
    <rect class="lane" y="${top}" width="100%" height="${height}" rx="4"/>
    @for(var bar : chart.unrecorded())<rect class="unheard" x="${bar.x()}" y="${top}" width="${bar.width()}" height="${height}" rx="4"/>@endfor
    @for(var bar : chart.silent())<rect class="silent" x="${bar.x()}" y="${top}" width="${bar.width()}" height="${height}" rx="4"/>@endfor
    @for(var bar : chart.voice())<rect class="voiced" x="${bar.x()}" y="${top + 8}" width="${bar.width()}" height="32" rx="2"/>@endfor
    @for(var bar : chart.typed())<rect class="keyed" x="${bar.x()}" y="${top + 48}" width="${bar.width()}" height="16" rx="2"/>@endfor
    @for(var mark : chart.marks())<line x1="${mark.x()}" x2="${mark.x()}" y1="${mark.y() + 2}" y2="${top + height}"/>@endfor
    @for(var mark : chart.marks())<text x="${mark.x()}" y="${mark.y() + 12}" dx="${mark.leftward() ? -5 : 5}" text-anchor="${mark.leftward() ? "end" : "start"}">${mark.name()}</text>@endfor
  </svg>
  <figcaption class="hint-line" aria-hidden="true">
    <span>0:00</span>
    <span class="row">
      <span><i class="voiced"></i>spoke</span>
      @if(!chart.typed().isEmpty())<span><i class="keyed"></i>typed</span>@endif
      @if(!chart.silent().isEmpty())<span><i class="silent"></i>silence</span>@endif
      @if(!chart.unrecorded().isEmpty())<span><i class="unheard"></i>not recorded</span>@endif</span>
    <span>${chart.end()}</span>
  </figcaption>
</figure>
