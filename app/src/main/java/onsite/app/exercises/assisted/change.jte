@import onsite.app.exercises.assisted.AssistedRoomView
@param AssistedRoomView view
!{var open = view.open();}
<div class="proposed" id="change" hidden="${open.isEmpty()}" role="radiogroup" aria-label="The proposal. If it's wrong, select the line that shows why.">
  @if(open.isPresent())
  @for(var file : open.get().changes().files())
  <p class="pane-head"><b>${file.name()}</b> <span class="v-ac">+${file.diff().added()}</span> <span class="v-wa">−${file.diff().removed()}</span></p>
  <table class="diff" role="presentation"><tbody>
    @for(var row : file.diff().rows())
    <tr class="${row.kind()}">
      @if(row.kind().equals("gap"))<td colspan="4">${row.text()}</td>
      @else
      <td class="sign">@if(!row.text().isBlank())<input type="radio" name="line" form="decide" value="${row.text()}" aria-label="${row.kind()}: ${row.text().strip()}">@endif</td>
      <td class="ln">${!open.get().fits() ? "" : row.after().isEmpty() ? row.before() : row.after()}</td>
      <td class="sign">${row.sign()}</td>
      <td><code class="language-${view.exercise().about().language().id()}">${row.text()}</code></td>
      @endif
    </tr>
    @endfor
  </tbody></table>
  @endfor
  @endif
</div>
