@param onsite.app.exercises.systemdesign.DesignRoomView view
!{var now = view.now();}
<section class="stack" id="design-heard" aria-label="Your notes">
  @template.exercises.systemdesign.understanding(heard = view.heard(), address = view.address())
  @if(!now.isRepair())
  <h3>Your notes</h3>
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
