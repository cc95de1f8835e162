@param onsite.app.exercises.systemdesign.DesignRoomView view
!{var now = view.now();}
<div class="sums">
  <div>
    <h2>Size the system</h2>
    <p class="hint-line">
      Start from the interviewer's numbers, and show your math: <code>20M users × 10/day ÷ 86,400</code>
    </p>
    @if(!now.isRepair())
    <p class="hint-line">Or talk the interviewer through it.</p>
    @endif
  </div>
  !{var sums = view.sums();}
  !{var optional = sums.stream().filter(sum -> !sum.counts()).toList();}
  @for(var sum : sums)
  @if(sum.counts())@template.exercises.systemdesign.sum(sum = sum, view = view)@endif
  @endfor
  @if(!optional.isEmpty())
  <details class="more" open="${optional.stream().anyMatch(sum -> !sum.text().isEmpty())}">
    <summary>Optional estimates</summary>
    @for(var sum : optional)
    @template.exercises.systemdesign.sum(sum = sum, view = view)
    @endfor
  </details>
  @endif
</div>
<div class="actions">
  <span class="space"></span>
  <form method="post" action="${view.address()}/go">
    <input type="hidden" name="step" value="design">
    <button class="primary">Done estimating</button>
  </form>
</div>
