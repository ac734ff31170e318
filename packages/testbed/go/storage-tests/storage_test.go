// Runs Kubernetes' storage tests against the etcd server at ETCD_ENDPOINT.
//
// Each test needs a new, empty server, because several compact the history or count every key.
// So run one at a time, with -test.run=^TestStorage$/^NAME$. -test.run=^TestNames$ prints the names.
package storagetests

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/kubernetes"
	"go.uber.org/zap"
	"k8s.io/apimachinery/pkg/api/apitesting"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apiserver/pkg/apis/example"
	examplev1 "k8s.io/apiserver/pkg/apis/example/v1"
	"k8s.io/apiserver/pkg/storage"
	"k8s.io/apiserver/pkg/storage/etcd3"
	suite "k8s.io/apiserver/pkg/storage/testing"
	"k8s.io/apiserver/pkg/storage/value"
	"k8s.io/utils/clock"
)

const prefix = "/registry"

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// replaceableTransformer lets a test change the transformer, which is a private field of the store.
type replaceableTransformer struct {
	current atomic.Pointer[value.Transformer]
}

func (r *replaceableTransformer) replace(next value.Transformer) (undo func()) {
	before := r.current.Swap(&next)
	return func() { r.current.Store(before) }
}

func (r *replaceableTransformer) TransformFromStorage(ctx context.Context, data []byte, about value.Context) ([]byte, bool, error) {
	return (*r.current.Load()).TransformFromStorage(ctx, data, about)
}

func (r *replaceableTransformer) TransformToStorage(ctx context.Context, data []byte, about value.Context) ([]byte, error) {
	return (*r.current.Load()).TransformToStorage(ctx, data, about)
}

type corruptTransformer struct{ value.Transformer }

func (corruptTransformer) TransformFromStorage(context.Context, []byte, value.Context) ([]byte, bool, error) {
	return nil, false, errors.New("the test has made this value unreadable")
}

// corruption returns the error of a corrupt object, whose type is private to the store.
func corruption(ctx context.Context) error {
	_, _, err := etcd3.WithCorruptObjErrorHandlingTransformer(corruptTransformer{}).TransformFromStorage(ctx, nil, nil)
	return err
}

// subject is kube-apiserver's etcd store, with the hooks that the tests need.
type subject struct {
	storage.Interface
	client      *kubernetes.Client
	recorder    *suite.KubernetesRecorder
	codec       runtime.Codec
	original    *suite.PrefixTransformer
	transformer replaceableTransformer
}

func connect(t *testing.T) *subject {
	endpoint := os.Getenv("ETCD_ENDPOINT")
	if endpoint == "" {
		t.Fatal("set ETCD_ENDPOINT")
	}
	client, err := kubernetes.New(clientv3.Config{Endpoints: []string{endpoint}, Logger: zap.NewNop()})
	check(t, err)
	t.Cleanup(func() { client.Close() })

	scheme := runtime.NewScheme()
	metav1.AddToGroupVersion(scheme, metav1.SchemeGroupVersion)
	check(t, example.AddToScheme(scheme))
	check(t, examplev1.AddToScheme(scheme))

	s := &subject{
		client:   client,
		recorder: suite.NewKubernetesRecorder(client.Kubernetes),
		codec:    apitesting.TestCodec(serializer.NewCodecFactory(scheme), examplev1.SchemeGroupVersion),
		original: suite.NewPrefixTransformer([]byte("test!"), false),
	}
	client.Kubernetes = s.recorder
	s.transformer.replace(s.original)

	compactor := etcd3.NewCompactor(client.Client, 0, clock.RealClock{}, nil)
	t.Cleanup(compactor.Stop)
	versioner := storage.APIObjectVersioner{}
	store, err := etcd3.New(
		client, compactor, s.codec,
		func() runtime.Object { return &example.Pod{} },
		func() runtime.Object { return &example.PodList{} },
		prefix, "/pods/", schema.GroupResource{Resource: "pods"}, &s.transformer,
		etcd3.LeaseManagerConfig{ReuseDurationSeconds: 1, MaxObjectCount: 1000},
		etcd3.NewDefaultDecoder(s.codec, versioner), versioner,
	)
	check(t, err)
	t.Cleanup(store.Close)
	s.Interface = store
	return s
}

func (s *subject) UpdatePrefixTransformer(modify suite.PrefixTransformerModifier) func() {
	clone := *s.original
	return s.transformer.replace(modify(&clone))
}

func (s *subject) UpdateTransformer(modify suite.TransformerModifier) func() {
	return s.transformer.replace(modify(s.original))
}

func (s *subject) setUnreadable(isUnreadable bool) {
	if isUnreadable {
		s.transformer.replace(corruptTransformer{s.original})
	} else {
		s.transformer.replace(s.original)
	}
}

func (s *subject) checkStored(ctx context.Context, t *testing.T, key string) {
	response, err := s.client.KV.Get(ctx, prefix+key)
	check(t, err)
	if len(response.Kvs) != 1 {
		t.Fatalf("%s is not stored", key)
	}
}

func (s *subject) increaseRevision(ctx context.Context, t *testing.T) int64 {
	response, err := s.client.KV.Put(ctx, "unrelated", "value")
	check(t, err)
	return response.Header.Revision
}

// compact does what kube-apiserver's compactor does, and waits until the store has noticed.
func (s *subject) compact(ctx context.Context, t *testing.T, resourceVersion string) {
	target, err := strconv.ParseInt(resourceVersion, 10, 64)
	check(t, err)
	// After an earlier compaction, the first call only learns the version of the compactor's key.
	version, _, compacted, err := etcd3.Compact(ctx, s.client.Client, 0, target)
	check(t, err)
	if compacted != target {
		_, _, _, err = etcd3.Compact(ctx, s.client.Client, version, target)
		check(t, err)
	}
	isNoticed := func(context.Context) (bool, error) { return s.CompactRevision() == target, nil }
	check(t, wait.PollUntilContextTimeout(ctx, 20*time.Millisecond, time.Minute, true, isNoticed))
}

func (s *subject) keys(ctx context.Context) ([]string, error) {
	response, err := s.client.KV.Get(ctx, prefix+"/pods/", clientv3.WithPrefix(), clientv3.WithKeysOnly())
	if err != nil {
		return nil, err
	}
	var keys []string
	for _, kv := range response.Kvs {
		keys = append(keys, string(kv.Key))
	}
	return keys, nil
}

type test func(ctx context.Context, t *testing.T, s *subject)

func plain(run func(context.Context, *testing.T, storage.Interface)) test {
	return func(ctx context.Context, t *testing.T, s *subject) { run(ctx, t, s) }
}

func withTransformer(run func(context.Context, *testing.T, suite.InterfaceWithPrefixTransformer)) test {
	return func(ctx context.Context, t *testing.T, s *subject) { run(ctx, t, s) }
}

func withCompaction(run func(context.Context, *testing.T, storage.Interface, suite.Compaction)) test {
	return func(ctx context.Context, t *testing.T, s *subject) { run(ctx, t, s, s.compact) }
}

// The optional validation counts kube-apiserver's own calls, which do not depend on the server.
func paged(run func(context.Context, *testing.T, storage.Interface, suite.CallsValidation)) test {
	return func(ctx context.Context, t *testing.T, s *subject) { run(ctx, t, s, nil) }
}

// The two tests of error aggregation are left out. They check how kube-apiserver reports its own
// decoding errors, which does not depend on the server.
var tests = map[string]test{
	"ClusterScopedWatch": plain(suite.RunTestClusterScopedWatch),
	"CompactRevision": func(ctx context.Context, t *testing.T, s *subject) {
		suite.RunTestCompactRevision(ctx, t, s, s.increaseRevision, s.compact)
	},
	"ConditionalDelete": plain(suite.RunTestConditionalDelete),
	"ConsistentList": func(ctx context.Context, t *testing.T, s *subject) {
		suite.RunTestConsistentList(ctx, t, s, s.increaseRevision, false, true, false)
	},
	"Create": func(ctx context.Context, t *testing.T, s *subject) {
		suite.RunTestCreate(ctx, t, s, s.checkStored)
	},
	"CreateWithKeyExist":   plain(suite.RunTestCreateWithKeyExist),
	"CreateWithTTL":        plain(suite.RunTestCreateWithTTL),
	"DelayedWatchDelivery": plain(suite.RunTestDelayedWatchDelivery),
	"DeleteExpectedTransformOrDecodeError": func(ctx context.Context, t *testing.T, s *subject) {
		suite.RunTestDeleteExpectedTransformOrDecodeError(ctx, t, s, s.setUnreadable)
	},
	"DeleteTriggerWatch": plain(suite.RunTestDeleteTriggerWatch),
	"DeleteWithConflict": plain(suite.RunTestDeleteWithConflict),
	"DeleteWithConflictAndMissingExpectedTransformOrDecodeError": func(ctx context.Context, t *testing.T, s *subject) {
		suite.RunTestDeleteWithConflictAndMissingExpectedTransformOrDecodeError(ctx, t, s, s.setUnreadable)
	},
	"DeleteWithSuggestion":            plain(suite.RunTestDeleteWithSuggestion),
	"DeleteWithSuggestionAndConflict": plain(suite.RunTestDeleteWithSuggestionAndConflict),
	"DeleteWithSuggestionAndMissingExpectedTransformOrDecodeError": func(ctx context.Context, t *testing.T, s *subject) {
		suite.RunTestDeleteWithSuggestionAndMissingExpectedTransformOrDecodeError(ctx, t, s)
	},
	"DeleteWithSuggestionOfDeletedObject": plain(suite.RunTestDeleteWithSuggestionOfDeletedObject),
	"Get":                                 plain(suite.RunTestGet),
	"GetListNonRecursive": func(ctx context.Context, t *testing.T, s *subject) {
		suite.RunTestGetListNonRecursive(ctx, t, s.increaseRevision, s)
	},
	"GetListRecursivePrefix": plain(suite.RunTestGetListRecursivePrefix),
	"GuaranteedUpdate": func(ctx context.Context, t *testing.T, s *subject) {
		suite.RunTestGuaranteedUpdate(ctx, t, s, s.checkStored)
	},
	"GuaranteedUpdateChecksStoredData":          withTransformer(suite.RunTestGuaranteedUpdateChecksStoredData),
	"GuaranteedUpdateWithConflict":              plain(suite.RunTestGuaranteedUpdateWithConflict),
	"GuaranteedUpdateWithSuggestionAndConflict": plain(suite.RunTestGuaranteedUpdateWithSuggestionAndConflict),
	"GuaranteedUpdateWithTTL":                   plain(suite.RunTestGuaranteedUpdateWithTTL),
	"KeySchema":                                 plain(suite.RunTestKeySchema),
	"List": func(ctx context.Context, t *testing.T, s *subject) {
		suite.RunTestList(ctx, t, s, s.compact, false, s.recorder)
	},
	"ListContinuation":                           paged(suite.RunTestListContinuation),
	"ListContinuationWithFilter":                 paged(suite.RunTestListContinuationWithFilter),
	"ListInconsistentContinuation":               withCompaction(suite.RunTestListInconsistentContinuation),
	"ListPaginationRareObject":                   paged(suite.RunTestListPaginationRareObject),
	"ListPaging":                                 plain(suite.RunTestListPaging),
	"ListResourceVersionMatch":                   withTransformer(suite.RunTestListResourceVersionMatch),
	"NamespaceScopedList":                        plain(suite.RunTestNamespaceScopedList),
	"NamespaceScopedWatch":                       plain(suite.RunTestNamespaceScopedWatch),
	"PreconditionalDeleteWithOnlySuggestionPass": plain(suite.RunTestPreconditionalDeleteWithOnlySuggestionPass),
	"PreconditionalDeleteWithSuggestion":         plain(suite.RunTestPreconditionalDeleteWithSuggestion),
	"ProgressNotify": func(ctx context.Context, t *testing.T, s *subject) {
		suite.RunOptionalTestProgressNotify(ctx, t, s, s.increaseRevision)
	},
	"SendInitialEventsBackwardCompatibility": plain(suite.RunSendInitialEventsBackwardCompatibility),
	"Stats": func(ctx context.Context, t *testing.T, s *subject) {
		check(t, s.EnableResourceSizeEstimation(s.keys))
		suite.RunTestStats(ctx, t, s, s.codec, s.original, true)
	},
	"TransformationFailure":                   withTransformer(suite.RunTestTransformationFailure),
	"UnconditionalDelete":                     plain(suite.RunTestUnconditionalDelete),
	"ValidateDeletionWithOnlySuggestionValid": plain(suite.RunTestValidateDeletionWithOnlySuggestionValid),
	"ValidateDeletionWithSuggestion":          plain(suite.RunTestValidateDeletionWithSuggestion),
	"Watch":                                   plain(suite.RunTestWatch),
	"WatchContextCancel":                      plain(suite.RunTestWatchContextCancel),
	"WatchDeleteEventObjectHaveLatestRV":      plain(suite.RunTestWatchDeleteEventObjectHaveLatestRV),
	"WatchDispatchBookmarkEvents": func(ctx context.Context, t *testing.T, s *subject) {
		suite.RunTestWatchDispatchBookmarkEvents(ctx, t, s, false)
	},
	"WatchError":                         withTransformer(suite.RunTestWatchError),
	"WatchErrorIsBlockingFurtherEvents":  withTransformer(suite.RunWatchErrorIsBlockingFurtherEvents),
	"WatchFromNonZero":                   plain(suite.RunTestWatchFromNonZero),
	"WatchFromZero":                      withCompaction(suite.RunTestWatchFromZero),
	"WatchInitializationSignal":          plain(suite.RunTestWatchInitializationSignal),
	"WatchListMatchSingle":               plain(suite.RunWatchListMatchSingle),
	"WatchSemanticInitialEventsExtended": plain(suite.RunWatchSemanticInitialEventsExtended),
	"WatchSemantics":                     plain(suite.RunWatchSemantics),
	"WatchWithUnsafeDelete": func(ctx context.Context, t *testing.T, s *subject) {
		suite.RunTestWatchWithUnsafeDelete(ctx, t, s, corruption(ctx))
	},
	"WatcherTimeout": plain(suite.RunTestWatcherTimeout),
}

func TestNames(t *testing.T) {
	for _, name := range slices.Sorted(maps.Keys(tests)) {
		fmt.Println("name:", name)
	}
}

func TestStorage(t *testing.T) {
	for name, run := range tests {
		t.Run(name, func(t *testing.T) { run(t.Context(), t, connect(t)) })
	}
}
