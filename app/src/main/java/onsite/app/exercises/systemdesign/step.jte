@import onsite.systemdesign.MetricFormat
@import onsite.systemdesign.routes.RouteStep
@param RouteStep step
@param java.util.List<String> parts
@param int number
@param boolean replies
<li>
  <select name="from" aria-label="Caller">
    <option value="${RouteStep.CLIENTS}">Clients</option>
    @for(String part : parts)
    <option value="${part}" selected="${part.equals(step.from())}">${MetricFormat.label(part)}</option>
    @endfor
  </select>
  <select name="does" aria-label="What it does">
    @for(var action : RouteStep.Action.values())
    <option value="${action.id()}" selected="${action == step.action()}">${action.words()}</option>
    @endfor
    <option value="nothing">(remove this step)</option>
  </select>
  <select name="to" aria-label="Callee">
    <option value="${" "}" selected="${step.to().isEmpty()}">(choose a box)</option>
    @for(String part : parts)
    <option value="${part}" selected="${part.equals(step.to())}">${MetricFormat.label(part)}</option>
    @endfor
  </select>
  <label><input type="radio" name="reply" value="${number}" checked="${replies}"> then the answer</label>
</li>
