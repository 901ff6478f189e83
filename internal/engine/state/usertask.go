package state

import "github.com/tutti-io/tutti/internal/engine/record"

// UserTask is a user task that has not ended.
type UserTask struct{ record.UserTask }

// UserTask returns a user task, or nil.
func (tx *Tx) UserTask(key int64) *UserTask {
	t := new(UserTask)
	if !tx.get(appendKey(tx.prefix(tableUserTask), key), t) {
		return nil
	}
	return t
}

// PutUserTask writes a user task.
func (tx *Tx) PutUserTask(t *UserTask) { tx.put(appendKey(tx.prefix(tableUserTask), t.Key), t) }

// DeleteUserTask removes a user task.
func (tx *Tx) DeleteUserTask(key int64) { tx.delete(appendKey(tx.prefix(tableUserTask), key)) }
