@param onsite.app.exercises.systemdesign.DesignRoomView view
!{var now = view.now();}
<section class="stack" id="design-heard" aria-labelledby="heard-title">
  <h3 id="heard-title">What I heard</h3>
  <p class="hint-line">Say it whenever you like, or type it here. Correct anything that I got wrong.</p>
  @template.exercises.systemdesign.understanding(heard = view.heard(), address = view.address())
  @if(!now.isRepair())
  <div class="sums" id="sums">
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
  @template.exercises.systemdesign.notes(view = view)
  @endif
</section>
