package engine

import "github.com/tutti-io/tutti/internal/engine/state"

// runStep runs s unless its root process instance is stopped or terminating, or its own is suspended. It checks this
// before loading the model, which may be the cause of the stop.
func (sc *Scheduler) runStep(s Step) {
	sc.currentOwner, sc.hops, sc.tx.Expressions.budget = s.Root, s.Hops, nil
	if s.Root > 0 && sc.isStopped(s.Root) {
		sc.divertStoppedStep(s)
		return
	}
	if sc.tx.meta.Suspensions > 0 && sc.tx.Suspensions.deferStep(s) {
		return
	}
	ending := false
	if s.Root > 0 {
		root := sc.tx.Instances.Get(s.Root)
		ending = root == nil && s.Op != OpBatchOperation || root != nil && root.Stage == state.Terminate
	}
	switch {
	case !ending:
		if sc.tx.engine.tuning.BeforeStep != nil {
			sc.tx.engine.tuning.BeforeStep(s)
		}
		dispatchStep(sc.tx, s)
	case s.Op.runsDuringTermination():
		dispatchStep(sc.tx, s)
	default:
		discardStep(sc.tx, s)
	}
}

// runsDuringTermination reports whether a step still runs while its root process instance is terminating.
func (o Op) runsDuringTermination() bool {
	return o == OpTerminate || o == opTerminateChildren || o == opMessage || o == opDropItems || o == OpTask ||
		o == OpMigrate || o == opReleaseDeferred || o == opRestoreJob || o == opFinishTermination
}

// discardStep drops a step of a terminating root process instance and releases the token or items that it holds.
func discardStep(tx *Tx, s Step) {
	if s.Op == OpActivate || s.Op == OpTakeFlow {
		if scope := tx.Instances.Node(s.Key); scope != nil {
			tx.Lifecycle.consumeToken(scope)
		}
	}
	if s.Op == opStartItems {
		tx.State.Loops.DropItems(s.Key, tx.engine.tuning.ScanChunk)
		tx.Schedule(s.Root, Step{Op: opDropItems, Key: s.Key})
	}
}

// dispatchStep calls the handler of the step's operation.
func dispatchStep(tx *Tx, s Step) {
	switch s.Op {
	case opMessage:
		tx.Outbox.handleStep(&s)
		return
	case OpTimer:
		triggerTimer(tx, &s)
		return
	case opSignal:
		deliverSignal(tx, PayloadOf[signalProgress](&s))
		return
	case OpBatchOperation:
		tx.engine.extensions.ContinueBatchOperation(tx, s.Key)
		return
	case OpCondition:
		tx.conditions.runStep(&s)
		return
	case OpMigrate:
		tx.engine.extensions.ContinueMigration(tx, s)
		return
	case opReleaseDeferred:
		tx.Suspensions.releaseDeferred(s)
		return
	case opDropItems:
		if tx.State.Loops.DropItems(s.Key, tx.engine.tuning.ScanChunk) {
			tx.Schedule(s.Root, s)
		}
		return
	}
	n := tx.Instances.Node(s.Key)
	if n == nil {
		return
	}
	switch s.Op {
	case OpActivate:
		tx.Lifecycle.activate(n, s)
	case OpTakeFlow:
		tx.Lifecycle.takeFlow(n, s)
	case opResume:
		if !tx.Instances.isTerminationPending(n.Instance) {
			tx.Lifecycle.run(n)
		}
	case opComplete:
		if tx.Lifecycle.canComplete(n) {
			tx.Lifecycle.complete(n)
		}
	case OpTerminate:
		if s.Loop == FlagForced {
			n.Instance.Forced = true
		}
		tx.Lifecycle.terminate(n)
	case opFinishTermination:
		tx.Lifecycle.finishTermination(n)
	case opSuspendScope:
		tx.Suspensions.suspendScope(n, s.At)
	case opRestoreJob:
		tx.Suspensions.restoreJob(n)
	case opReopenMessage:
		tx.Suspensions.reopenSubscription(n, s.Element)
	case OpEvent:
		tx.Subscriptions.trigger(n, s.Element, s.Data)
	case OpTask:
		tx.UserTasks.continueTransition(n)
	case OpCheckJoins:
		checkInclusiveJoins(tx, n, s)
	case opTerminateChildren:
		tx.Lifecycle.terminateChildren(n, s.At, 0)
	case OpModify:
		tx.engine.extensions.ContinueModification(tx, n, s)
	case opTerminateExisting:
		tx.Lifecycle.terminateExisting(n, &s)
	case opStartItems:
		if n.Instance.Remaining > 0 { // otherwise the loop has ended early
			startItems(tx, n, int32(s.At), tx.State.Loops.TakeItems(n.Instance.Key, int32(s.At)))
		}
	}
}
